//! Writes events as a sequence diagram, for converted logs, exported runs and figures.

/// The way in which a message ends.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Fate {
    Delivered,
    Lost,
    InFlight,
}

/// Writes a trace. Processes and messages are given by number.
pub struct TraceWriter {
    lines: Vec<String>,
    ids: Vec<String>,
    /// The process whose event the next statement continues.
    current: Option<u32>,
    /// The message to another process that the last line delays.
    delayed: Option<usize>,
    /// The time of the latest event, in microseconds.
    time: u64,
}

impl TraceWriter {
    pub fn new(title: &str, names: &[String]) -> Self {
        let mut writer = Self::undeclared(title, names);
        for (p, name) in (0..).zip(names) {
            writer.line(writer.declaration(p, name, ""));
        }
        writer
    }

    /// Begins a diagram whose participants the caller declares.
    pub(super) fn undeclared(title: &str, names: &[String]) -> Self {
        // A name with a digit is no keyword.
        let is_id = |(index, name): (usize, &String)| {
            name.bytes().all(|it| it.is_ascii_alphanumeric())
                && name.starts_with(char::is_alphabetic)
                && name.ends_with(char::is_numeric)
                && !names[..index].contains(name)
        };
        let ids: Vec<String> = match names.iter().enumerate().all(is_id) {
            true => names.to_vec(),
            false => (0..names.len()).map(|p| format!("p{p}")).collect(),
        };
        let mut lines = vec!["sequenceDiagram".to_owned()];
        lines.extend((!title.is_empty()).then(|| format!("title {}", escape(title))));
        Self { lines, ids, current: None, delayed: None, time: 0 }
    }

    pub(super) fn id(&self, p: u32) -> &str {
        &self.ids[p as usize]
    }

    /// Returns the statement that declares a participant. An ordinary one has an empty `kind`.
    pub(super) fn declaration(&self, p: u32, name: &str, kind: &str) -> String {
        let id = self.id(p);
        let head = match kind {
            "" => format!("participant {id}"),
            "actor" => format!("actor {id}"),
            _ => format!("participant {id}@{{ \"type\": \"{}\" }}", escape(kind)),
        };
        match name {
            _ if name == id => head,
            "" => format!("{head} as \"\""),
            _ => format!("{head} as {}", escape(name)),
        }
    }

    pub fn finish(self) -> String {
        self.lines.join("\n  ") + "\n"
    }

    /// Ends an event. Until then, consecutive statements of one process belong to the same.
    pub fn end_event(&mut self) {
        self.current = None;
    }

    pub(super) fn line(&mut self, line: String) {
        self.delayed = None;
        self.lines.push(line);
    }

    pub fn directive(&mut self, name: &str, argument: &str) {
        self.line(format!("%% @{name} {}", escape(argument)).trim_end().to_owned());
    }

    /// Sets the time of the following events, in microseconds.
    pub fn set_time(&mut self, time: u64) {
        if std::mem::replace(&mut self.time, time) != time {
            self.directive("at", &format!("{}.{:03}", time / 1000, time % 1000));
        }
    }

    pub(super) fn continue_at(&mut self, p: u32) {
        if self.current.replace(p) == Some(p) {
            self.directive("also", "");
        }
    }

    pub fn note(&mut self, p: u32, text: &str) {
        self.continue_at(p);
        self.line(format!("Note over {}: {}", self.ids[p as usize], escape(text)));
    }

    pub fn note_over_all(&mut self, text: &str) {
        let over = match &self.ids[..] {
            [first, .., last] => format!("{first},{last}"),
            one => one.concat(),
        };
        self.line(format!("Note over {over}: {}", escape(text)));
    }

    pub fn send(&mut self, message: usize, (from, to): (u32, u32), fate: Fate, text: &str) {
        self.continue_at(from);
        let arrow = match fate {
            Fate::Delivered => "->>",
            Fate::Lost => "-x",
            Fate::InFlight => "--)",
        };
        let [sender, receiver] = [from, to].map(|p| &self.ids[p as usize]);
        self.line(format!("{sender}{arrow}{receiver}: {}", escape(text)));
        self.delay(message, (from, to));
    }

    /// Keeps the message of the last arrow in flight.
    pub(super) fn delay(&mut self, message: usize, (from, to): (u32, u32)) {
        self.directive("delay", &format!("m{message}"));
        self.delayed = (from != to).then_some(message);
    }

    pub fn deliver(&mut self, message: usize, to: u32) {
        self.continue_at(to);
        self.end_message("deliver", message);
    }

    pub fn lose(&mut self, message: usize) {
        self.end_message("drop", message);
    }

    fn end_message(&mut self, directive: &str, message: usize) {
        // A message that ends at once needs no directives.
        match self.delayed.take() == Some(message) {
            true => drop(self.lines.pop()),
            false => self.directive(directive, &format!("m{message}")),
        }
    }

    /// Writes a crash or a recovery, which begins an event.
    pub fn set_down(&mut self, p: u32, is_down: bool) {
        self.directive(if is_down { "crash" } else { "recover" }, &self.ids[p as usize].clone());
        self.current = Some(p);
    }
}

/// Puts a text on one line, and replaces terminators and markup characters with numeric codes.
pub fn escape(text: &str) -> String {
    // After these words and a colon, Mermaid treats `;` as the end of a style and drops it.
    let is_style = text.contains("style") || text.contains("classDef");
    let mut escaped = String::with_capacity(text.len());
    for letter in text.chars() {
        if "#;%<>&\"`\\".contains(letter) || is_style && letter == ':' {
            escaped += &format!("#{};", u32::from(letter));
        } else {
            let breaks = letter.is_control() || matches!(letter, '\u{2028}' | '\u{2029}');
            escaped.push(if breaks { ' ' } else { letter });
        }
    }
    escaped
}
