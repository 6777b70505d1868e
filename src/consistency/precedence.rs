//! An order between operations, as a sparse graph with its transitive closure.

/// A set of operations, with one bit for each.
#[derive(Clone, Default)]
pub(crate) struct OperationSet(Vec<u64>);

impl OperationSet {
    /// Creates an empty set with room for `count` operations.
    pub fn new(count: usize) -> Self {
        Self(vec![0; count.div_ceil(64)])
    }

    pub fn insert(&mut self, operation: usize) {
        self.0[operation / 64] |= 1 << (operation % 64);
    }
}

/// A graph whose edges mean "precedes". Its first nodes are the operations. Each other node stands
/// for a group of operations, so that one edge orders them all.
pub(crate) struct Precedence {
    operations: usize,
    successors: Vec<Vec<usize>>,
    /// For each node, the operations that are known to precede it.
    earlier: Vec<OperationSet>,
}

impl Precedence {
    pub fn new(operations: usize) -> Self {
        Self { operations, successors: vec![Vec::new(); operations], earlier: Vec::new() }
    }

    /// Makes the node `one`, if there is one, precede `other`.
    pub fn add(&mut self, one: Option<usize>, other: usize) {
        if let Some(one) = one {
            self.successors[one].push(other);
        }
    }

    /// Returns a new node that follows all `members`.
    pub fn add_group(&mut self, members: impl Iterator<Item = usize>) -> usize {
        let group = self.successors.len();
        self.successors.push(Vec::new());
        members.for_each(|member| self.successors[member].push(group));
        group
    }

    /// Computes the transitive closure in topological order. Returns false if there is a cycle.
    pub fn close(&mut self) -> bool {
        let nodes = self.successors.len();
        self.earlier.resize(nodes, OperationSet::new(self.operations));
        let mut awaited = vec![0_u32; nodes];
        self.successors.iter().flatten().for_each(|later| awaited[*later] += 1);

        let mut ready = Vec::from_iter((0..nodes).filter(|node| awaited[*node] == 0));
        while let Some(node) = ready.pop() {
            for at in 0..self.successors[node].len() {
                let later = self.successors[node][at];
                self.inherit(node, later);
                awaited[later] -= 1;
                if awaited[later] == 0 {
                    ready.push(later);
                }
            }
        }
        awaited.iter().all(|count| *count == 0)
    }

    /// Records that `one`, and all that precedes it, precedes `other`.
    fn inherit(&mut self, one: usize, other: usize) {
        let mut earlier = std::mem::take(&mut self.earlier[other]);
        for (word, more) in earlier.0.iter_mut().zip(&self.earlier[one].0) {
            *word |= more;
        }
        if one < self.operations {
            earlier.insert(one);
        }
        self.earlier[other] = earlier;
    }

    /// True if one of `some` precedes `operation`.
    pub fn has_any(&self, some: &OperationSet, operation: usize) -> bool {
        some.0.iter().zip(&self.earlier[operation].0).any(|(some, earlier)| some & earlier != 0)
    }

    /// Makes each of `rivals` that precedes `read` precede `source` too. Returns true if that is new.
    pub fn move_before(&mut self, rivals: &OperationSet, read: usize, source: usize) -> bool {
        let mut is_news = false;
        // A late rival usually follows the early ones, which then need no edge of their own.
        for (at, word) in rivals.0.iter().enumerate().rev() {
            let itself = u64::from(source / 64 == at) << (source % 64);
            let needed = word & self.earlier[read].0[at] & !itself;
            while let Some(bit) = (needed & !self.earlier[source].0[at]).checked_ilog2() {
                let rival = 64 * at + bit as usize;
                self.successors[rival].push(source);
                self.inherit(rival, source);
                is_news = true;
            }
        }
        is_news
    }
}
