//! Checker for any data model: searches for a legal order of the operations.
//!
//! Completed operations are divided into chains, within which the order is fixed. A configuration
//! is a row of numbers: the position in each chain, the state of each object, and how many
//! operations of unknown outcome have taken effect. Three reductions keep the search small:
//!
//! * A read whose result is legal is taken at once, since delaying it never helps.
//! * Equal operations of unknown outcome are taken in a fixed order, and only if they change the
//!   state.
//! * A configuration is dropped if another differs only in having used fewer of those.

use crate::history::{Operation, Subproblem};
use crate::object::DataModel;
use crate::visited::VisitedSet;
use std::cmp::{Ordering, Reverse};
use std::collections::{BTreeMap, BinaryHeap};

/// The constraint that a legal order must respect.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OrderConstraint {
    /// Linearizability: an operation that returned before another was invoked comes first.
    RealTime,
    /// Sequential consistency: each client's operations keep the order of their invocations.
    Program,
}

/// The result of a search for a legal order.
#[derive(Debug)]
pub(crate) enum OrderSearchResult {
    Order(Vec<u32>),
    /// No legal order exists. Holds the first operation that no partial order could include.
    NoOrder(u32),
    /// The work limit was reached. Holds the first operation that no partial order has included so
    /// far.
    Unknown(u32),
}

/// A work budget shared by several searches.
pub(crate) struct WorkBudget {
    /// The remaining work, counted in 32-bit numbers written or compared. It bounds memory and
    /// time.
    pub left: usize,
    /// The total work allowed, which is the initial value of `left`.
    pub limit: usize,
    /// The number of search states visited.
    pub visited: usize,
}

impl WorkBudget {
    pub fn new(limit: usize) -> Self {
        // Row numbers have 32 bits.
        let limit = limit.min(u32::MAX as usize);
        Self { left: limit, limit, visited: 0 }
    }
}

/// An operation, prepared for the search.
struct SearchOperation<A> {
    /// The operation's index in the history.
    index: u32,
    client: u32,
    /// The index of the operation's object among the objects being searched.
    object: usize,
    start: u64,
    end: u64,
    /// For an operation that never returned, under program order: the index of its client's
    /// operation list, and how many of those must take effect first.
    after: (u32, u32),
    is_read: bool,
    /// An ID shared by equal operations.
    kind: u32,
    action: A,
}

type Chains<A> = Vec<Vec<SearchOperation<A>>>;

pub(crate) struct OrderSearch<O: DataModel> {
    object: O,
    order: OrderConstraint,
    /// True if an operation that returned before another was invoked must come first.
    has_deadlines: bool,
    /// The completed operations.
    returned: Chains<O::Action>,
    /// The interned id of each object's initial state.
    starts: Vec<u32>,
    /// The operations that never returned, with equal ones grouped in one list.
    unknown: Chains<O::Action>,
    /// The relaxed operations, which may take effect at any time and any number of times.
    free: Vec<SearchOperation<O::Action>>,
    states: StateInterner<O::State>,
    rows: VisitedSet,
}

/// An interner of object states.
struct StateInterner<S> {
    numbers: BTreeMap<S, u32>,
    all: Vec<S>,
}

impl<S: Clone + Ord> StateInterner<S> {
    /// Returns the interned id of an object state, and whether the state is new.
    fn number(&mut self, state: S) -> (u32, bool) {
        if let Some(number) = self.numbers.get(&state) {
            return (*number, false);
        }
        let number = self.all.len() as u32;
        self.all.push(state.clone());
        self.numbers.insert(state, number);
        (number, true)
    }
}

impl<O: DataModel> OrderSearch<O> {
    pub fn new(part: &Subproblem<'_, O>, order: OrderConstraint) -> Self {
        let mut object = part.history.object.clone();
        let operations = &part.history.operations;
        let mut objects: Vec<u32> =
            part.all.iter().map(|index| operations[*index as usize].object).collect();
        objects.dedup();
        objects.sort_unstable();
        objects.dedup();
        let step = |index: u32, operation: &Operation<O::Action>| SearchOperation {
            index,
            client: operation.client,
            object: objects.partition_point(|object| *object < operation.object),
            start: operation.start,
            end: operation.end.unwrap_or(u64::MAX),
            after: (0, 0),
            is_read: O::is_read(&operation.action),
            kind: 0,
            action: operation.action.clone(),
        };
        let unanswered = |step: SearchOperation<_>| {
            let action = O::without_result(&step.action);
            SearchOperation { is_read: O::is_read(&action), action, ..step }
        };
        let mut returned = Vec::new();
        let mut unknown = Vec::new();
        for (index, operation) in part.kept_operations() {
            match operation.end {
                Some(_) => returned.push(step(index, operation)),
                None => unknown.push(unanswered(step(index, operation))),
            }
        }
        let free = part
            .relaxed_operations()
            .map(|it| SearchOperation { start: 0, ..unanswered(step(0, it)) });
        let free: Vec<_> = equal_chains::<O>(free.filter(|step| !step.is_read).collect())
            .into_iter()
            .filter_map(|mut equal| equal.pop())
            .collect();
        // A relaxed operation subsumes an equal operation of unknown outcome.
        unknown.retain(|step| {
            !step.is_read && free.binary_search_by(|free| compare::<O>(free, step)).is_err()
        });

        let certain: Vec<_> = returned.iter().map(|step| &step.action).collect();
        let possible: Vec<_> = unknown.iter().chain(&free).map(|step| &step.action).collect();
        object.prepare(&certain, &possible);

        let returned = match order {
            OrderConstraint::RealTime => in_real_time(with_kinds::<O>(returned)),
            OrderConstraint::Program => by_client(returned),
        };
        if order == OrderConstraint::Program {
            unknown.iter_mut().for_each(|step| step.after = before(&returned, step));
        }
        let unknown = equal_chains::<O>(unknown);
        let fixed = returned.len() + objects.len();
        let rows = VisitedSet::new(fixed + unknown.len(), fixed);
        let mut states = StateInterner { numbers: BTreeMap::new(), all: Vec::new() };
        let starts = objects.iter().map(|it| states.number(object.initial_state(*it)).0).collect();
        let has_deadlines = order == OrderConstraint::RealTime;
        Self { object, order, has_deadlines, returned, starts, unknown, free, states, rows }
    }

    /// Makes a search for program order respect real time too.
    pub fn with_real_time(self) -> Self {
        Self { has_deadlines: true, ..self }
    }

    /// Searches until a legal order is found, all search states are visited, or the budget runs
    /// out.
    pub fn run(mut self, budget: &mut WorkBudget) -> OrderSearchResult {
        // Any order needs at least one row per operation, so that much work is not charged.
        let width = self.returned.len() + self.starts.len() + self.unknown.len();
        let count: usize = self.returned.iter().map(Vec::len).sum();
        let own = (3 * width * count).min(budget.limit);
        let found = self.search(budget.left + own);
        budget.left = budget.left.saturating_sub(self.rows.work.saturating_sub(own));
        budget.visited += self.rows.len();
        found
    }

    fn search(&mut self, limit: usize) -> OrderSearchResult {
        let (mut row, mut taken) = self.start();
        let mut open = vec![self.rows.insert_initial(&row)];
        let mut next = row.clone();
        let mut furthest = (0, 0);
        while let Some(at) = open.pop() {
            row.copy_from_slice(self.rows.get(at));
            if self.is_complete(&row) {
                return OrderSearchResult::Order(self.order(at));
            }
            let ends = self.next(&row).map(|step| (step.end, step.index));
            furthest = ends.min().map_or(furthest, |end| end.max(furthest));
            for choice in self.choices(&row) {
                if self.rows.work > limit {
                    return OrderSearchResult::Unknown(furthest.1);
                }
                next.copy_from_slice(&row);
                taken.clear();
                if self.take(&mut next, choice, &mut taken)
                    && let Some(new) = self.rows.insert(&next, (at, choice))
                {
                    open.push(new);
                }
            }
        }
        OrderSearchResult::NoOrder(furthest.1)
    }

    /// Returns the next operation of each chain (a list of completed operations whose order is
    /// fixed).
    fn next<'a>(&'a self, row: &'a [u32]) -> impl Iterator<Item = &'a SearchOperation<O::Action>> {
        self.returned.iter().zip(row).filter_map(|(chain, at)| chain.get(*at as usize))
    }

    /// Returns the initial search state, and the reads that could be linearized in it immediately.
    fn start(&mut self) -> (Vec<u32>, Vec<u32>) {
        let mut row = vec![0; self.returned.len()];
        row.extend(&self.starts);
        row.resize(row.len() + self.unknown.len(), 0);
        let mut taken = Vec::new();
        self.take_legal_reads(&mut row, &mut taken);
        (row, taken)
    }

    fn is_complete(&self, row: &[u32]) -> bool {
        self.returned.iter().zip(row).all(|(chain, at)| chain.len() == *at as usize)
    }

    /// Returns the earliest end of a remaining operation. Only operations invoked by then can be
    /// next.
    fn deadline(&self, row: &[u32]) -> u64 {
        if !self.has_deadlines {
            return u64::MAX;
        }
        self.next(row).map(|step| step.end).min().unwrap_or(u64::MAX)
    }

    /// Returns the possible next operations. The most promising ones, which end earliest, come
    /// last.
    fn choices(&mut self, row: &[u32]) -> Vec<u32> {
        let deadline = self.deadline(row);
        let end = |choice: &u32| self.step(row, *choice).map(|step| step.end);
        let is_open = |choice: &u32| {
            self.step(row, *choice).is_some_and(|step| {
                step.start <= deadline && row[step.after.0 as usize] >= step.after.1
            })
        };
        let returned = self.returned.len() as u32;
        let all = returned + (self.unknown.len() + self.free.len()) as u32;
        let mut first: Vec<u32> = (0..returned).filter(is_open).collect();
        first.sort_unstable_by_key(|choice| Reverse(end(choice)));
        if self.order == OrderConstraint::RealTime {
            // Among equal operations, try only the one that ends first: the others can wait.
            let kind = |choice: u32| self.step(row, choice).map(|step| step.kind);
            let mut kinds: Vec<Option<u32>> = Vec::new();
            let mut at = first.len();
            while at > 0 {
                at -= 1;
                match kinds.contains(&kind(first[at])) {
                    true => drop(first.remove(at)),
                    false => kinds.push(kind(first[at])),
                }
            }
        }
        let mut choices: Vec<u32> = (returned..all).rev().filter(is_open).chain(first).collect();
        self.rows.work += all as usize;
        // If an action can lead to several states, each is a separate choice.
        for at in 0..choices.len() {
            let choice = choices[at];
            let others = self.step(row, choice).map_or(0, |step| {
                let state = &self.states.all[row[self.returned.len() + step.object] as usize];
                self.object.alternative_states(state, &step.action).len() as u32
            });
            choices.extend((1..=others).map(|other| choice + other * all));
        }
        choices
    }

    /// Returns the operation that the number `choice` denotes in the search state `row`.
    fn step(&self, row: &[u32], choice: u32) -> Option<&SearchOperation<O::Action>> {
        let choice = choice as usize;
        if let Some(chain) = self.returned.get(choice) {
            return chain.get(row[choice] as usize);
        }
        let other = choice - self.returned.len();
        match self.unknown.get(other) {
            Some(chain) => chain.get(row[choice + self.starts.len()] as usize),
            None => self.free.get(other - self.unknown.len()),
        }
    }

    /// Applies the operation `choice` to the search state `row`, then all reads that can follow
    /// immediately. Returns false if the operation is illegal or useless.
    fn take(&mut self, row: &mut [u32], choice: u32, taken: &mut Vec<u32>) -> bool {
        let all = (self.returned.len() + self.unknown.len() + self.free.len()) as u32;
        let other = choice / all;
        let choice = choice % all;
        let Some(step) = self.step(row, choice) else { return false };
        let index = step.index;
        let object = self.returned.len() + step.object;
        let state = &self.states.all[row[object] as usize];
        let is_free = choice as usize >= self.returned.len() + self.unknown.len();
        let after = match other.checked_sub(1) {
            None if is_free => self.object.apply_relaxed(state, step.client, &step.action),
            None => self.object.apply(state, step.client, &step.action),
            Some(other) => {
                let others = self.object.alternative_states(state, &step.action);
                others.into_iter().nth(other as usize)
            }
        };
        let Some(after) = after else { return false };
        let is_needed = (choice as usize) < self.returned.len();
        if !is_needed && (after == *state || !self.object.can_explain_results(&step.action, &after))
        {
            return false;
        }
        let size = O::state_size(&after);
        let (number, is_new) = self.states.number(after);
        self.rows.work += if is_new { size } else { 0 };
        row[object] = number;
        if is_needed {
            row[choice as usize] += 1;
        } else if let Some(used) = row.get_mut(choice as usize + self.starts.len()) {
            *used += 1;
        }
        taken.push(index);
        self.take_legal_reads(row, taken);
        true
    }

    /// Linearizes all reads that can come next and whose result is legal.
    fn take_legal_reads(&mut self, row: &mut [u32], taken: &mut Vec<u32>) {
        loop {
            let before = taken.len();
            let deadline = self.deadline(row);
            for (index, chain) in self.returned.iter().enumerate() {
                while let Some(step) = chain.get(row[index] as usize)
                    && step.start <= deadline
                    && step.is_read
                    && self.is_legal_read(row, step)
                {
                    taken.push(step.index);
                    row[index] += 1;
                }
            }
            self.rows.work += self.returned.len();
            if taken.len() == before {
                return;
            }
        }
    }

    /// True if a read's result is legal and leaves the state unchanged, including what is known of
    /// an unknown number.
    fn is_legal_read(&self, row: &[u32], step: &SearchOperation<O::Action>) -> bool {
        let state = &self.states.all[row[self.returned.len() + step.object] as usize];
        self.object.apply(state, step.client, &step.action).as_ref() == Some(state)
    }

    /// Reconstructs the order of operations that leads to the search state `to`.
    fn order(&mut self, to: u32) -> Vec<u32> {
        let mut choices = Vec::new();
        let mut at = to;
        while let Some((from, choice)) = self.rows.predecessor(at) {
            choices.push(choice);
            at = from;
        }
        let (mut row, mut taken) = self.start();
        for choice in choices.into_iter().rev() {
            self.take(&mut row, choice, &mut taken);
        }
        taken
    }
}

/// Groups adjacent operations that are `alike` into chains.
fn grouped<A>(
    steps: Vec<SearchOperation<A>>,
    alike: impl Fn(&SearchOperation<A>, &SearchOperation<A>) -> bool,
) -> Chains<A> {
    let mut chains: Chains<A> = Vec::new();
    for step in steps {
        match chains.last_mut() {
            Some(chain) if alike(&chain[0], &step) => chain.push(step),
            _ => chains.push(vec![step]),
        }
    }
    chains
}

/// A total order in which interchangeable operations are equal.
fn compare<O: DataModel>(
    a: &SearchOperation<O::Action>,
    b: &SearchOperation<O::Action>,
) -> Ordering {
    let owner = |step: &SearchOperation<_>| if O::HAS_OWNER { step.client } else { 0 };
    let indexes = (a.object, owner(a), a.after.0).cmp(&(b.object, owner(b), b.after.0));
    indexes.then_with(|| a.action.cmp(&b.action))
}

/// Sorts stably. All callers share one copy of the sort, which keeps the page's download small.
fn sort_steps<T>(steps: &mut [T], compare: &dyn Fn(&T, &T) -> Ordering) {
    steps.sort_by(compare);
}

/// Assigns the same `kind` to equal operations.
fn with_kinds<O: DataModel>(
    mut steps: Vec<SearchOperation<O::Action>>,
) -> Vec<SearchOperation<O::Action>> {
    steps.sort_unstable_by(|a, b| compare::<O>(a, b));
    for at in 1..steps.len() {
        let is_new = compare::<O>(&steps[at - 1], &steps[at]).is_ne();
        steps[at].kind = steps[at - 1].kind + u32::from(is_new);
    }
    steps
}

/// Groups interchangeable operations into chains, the earliest possible first.
fn equal_chains<O: DataModel>(mut steps: Vec<SearchOperation<O::Action>>) -> Chains<O::Action> {
    sort_steps(&mut steps, &|a, b| {
        compare::<O>(a, b).then_with(|| (a.after.1, a.start).cmp(&(b.after.1, b.start)))
    });
    grouped(steps, |a, b| compare::<O>(a, b).is_eq())
}

fn by_client<A>(mut steps: Vec<SearchOperation<A>>) -> Chains<A> {
    sort_steps(&mut steps, &|a, b| (a.client, a.start, a.end).cmp(&(b.client, b.start, b.end)));
    grouped(steps, |a, b| a.client == b.client)
}

/// Returns the index of the list that holds the operations of `step`'s client, and how many of them
/// precede `step`. Clients without a list get the index after the last, so that their operations
/// are never grouped with those that must wait.
fn before<A>(chains: &Chains<A>, step: &SearchOperation<A>) -> (u32, u32) {
    let chain = chains.partition_point(|chain| chain[0].client < step.client);
    let own = chains.get(chain).filter(|own| own[0].client == step.client);
    own.map_or((chains.len() as u32, 0), |own| {
        let earlier = |it: &SearchOperation<A>| it.start <= step.start;
        (chain as u32, own.partition_point(earlier) as u32)
    })
}

/// Divides operations into the fewest chains in which each returned before the next was invoked.
fn in_real_time<A>(mut steps: Vec<SearchOperation<A>>) -> Chains<A> {
    sort_steps(&mut steps, &|a, b| a.start.cmp(&b.start));
    let (mut chains, mut ends): (Chains<A>, _) = (Vec::new(), BinaryHeap::new());
    for step in steps {
        let free = ends.peek().filter(|Reverse((end, _))| *end < step.start);
        let chain = match free {
            Some(&Reverse((_, chain))) => {
                ends.pop();
                chain
            }
            None => {
                chains.push(Vec::new());
                chains.len() - 1
            }
        };
        ends.push(Reverse((step.end, chain)));
        chains[chain].push(step);
    }
    chains
}
