//! Lists the texts of a view that can name a process or a key, and its marks of values.
//!
//! Each list names every field of its type, so a new field does not compile until it is classified.

use super::names::Names;
use bivalent_wire::overlays::identifiers::{IdSpaceView, PeerCell, PeerTable, PeerView};
use bivalent_wire::overlays::routing::{
    JoinView, RepairView, RoutedHop, RoutingChoice, SpreadView, TableChange,
};
use bivalent_wire::{
    ActionButton, Announcement, ArrowLabel, BandSegment, BandToken, BarChange, BranchView, Chapter,
    ChartChange, ChartMark, ChartMessage, ChartView, DataFlow, EventLabel, EventMessage, EventNote,
    EventView, GridCell, GridGroup, GridQuorum, GridRemark, GridRow, GridView, InjectedBug,
    KeyLine, Lie, LogEntryView, LogRowView, LossView, MessageLabel, MessageTokens, MessageView,
    Outcome, OverwrittenEntry, ParameterView, PhaseChart, ProcessView, PropertyStatus, Proposal,
    QuorumProgress, ReadVariable, ReplayableMessage, ReplicaView, ReplicatedLogView, RunDifference,
    RunView, ScreenView, ScriptView, ScriptedFault, StateField, Stop, StopKind, Story,
    SummaryLineView, SummarySectionView, SummaryView, TimeSeriesView, TimerMark, TimerView,
    UserAction, ValueBands, ViolationView,
};

/// A value that contains texts about processes.
pub(crate) trait Texts {
    fn rename(&mut self, names: &Names<'_>);
}

impl Texts for String {
    fn rename(&mut self, names: &Names<'_>) {
        names.in_text(self);
    }
}

/// The mark of a value.
impl Texts for u32 {
    fn rename(&mut self, names: &Names<'_>) {
        *self = names.number(*self);
    }
}

impl<T: Texts> Texts for Option<T> {
    fn rename(&mut self, names: &Names<'_>) {
        self.iter_mut().for_each(|it| it.rename(names));
    }
}

impl<T: Texts> Texts for Vec<T> {
    fn rename(&mut self, names: &Names<'_>) {
        self.iter_mut().for_each(|it| it.rename(names));
    }
}

impl Texts for (String, String) {
    fn rename(&mut self, names: &Names<'_>) {
        names.in_text(&mut self.0);
        names.in_text(&mut self.1);
    }
}

impl Texts for BarChange {
    fn rename(&mut self, names: &Names<'_>) {
        if let Self::Open(_, text) | Self::Return(text) = self {
            names.in_text(text);
        }
    }
}

impl Texts for ParameterView {
    fn rename(&mut self, names: &Names<'_>) {
        names.in_text(&mut self.help);
        self.options.iter_mut().for_each(|(_, title)| names.in_text(title));
    }
}

impl Texts for Stop {
    fn rename(&mut self, names: &Names<'_>) {
        let Self { title, caption, chapter, kind, step: _, process: _, focus: _, is_milestone: _ } =
            self;
        // A note is the author's own text.
        if *kind != StopKind::Note {
            names.in_text(title);
            names.in_text(caption);
            chapter.rename(names);
        }
    }
}

impl Texts for EventNote {
    fn rename(&mut self, names: &Names<'_>) {
        if !self.is_authors {
            names.in_text(&mut self.text);
        }
    }
}

/// Implements [`Texts`]. The fields in brackets contain texts about processes or marks of values,
/// and those after them are numbers, identifiers, fixed labels or the user's own words.
macro_rules! texts {
    ($($Type:ident [$($text:ident)*] $($other:ident)*;)*) => {$(
        impl Texts for $Type {
            fn rename(&mut self, names: &Names<'_>) {
                let Self { $($text,)* $($other: _,)* } = self;
                $($text.rename(names);)*
            }
        }
    )*};
}

texts! {
    RunView [title about happened warnings properties processes messages branches log grid phases summary curve script overlay
        broken_rules parameters outcome conclusion screen losses value_bands difference]
        rules rules_note off_rule fails_with_rule
        challenge protocol algorithm opens main_properties failed_property actions lesson beside scenario program step steps
        trace outline target ends now coming timed quiescent digest in_flight topology cuts quality links by_hand
        edge_lag clocks base per_unit jitter fifo can_undo can_redo link notes inputs schedule
        schedule_title crashes crashes_title kinds values behaviours tolerated has_history quorum_attack operations
        undelivered hidden;
    ValueBands [segments messages timers] last failure;
    BandSegment [tokens] step process status colour is_outlined;
    MessageTokens [tokens] id step is_relevant;
    BandToken [text] form colour variable change is_secondary;
    TimerMark [name] step is_cancelled changes_variable;
    RunDifference [other] step settings is_scripted;
    InjectedBug [title] parameter restored;
    Outcome [headline reason remedy earlier overwritten] sequel kind step assumed link is_unproved setting is_forecast log_index repair edited_step;
    Proposal [label] act step;
    Story [title about stops outcome forecast] bugs captions view second_view failed_property poster end;
    PropertyStatus [why progress] name title verdict verdict_title witness conflicting timeline history is_stuck awaits_minority awaits_only_crashed is_unproved;
    ProcessView [name glance caption state stable timers choices seen gathering]
        id status status_title role x y clock clock_offset clock_drift decided doomed
        fails is_byzantine behaviour lag;
    QuorumProgress [mark] title have need;
    StateField [value was mark] name title changed;
    TimerView [title] id set due is_prominent;
    ReplayableMessage [title text] id from to;
    MessageView [title text label lie mark] id from to kind sent due held is_delayed sent_step forged parts;
    Lie [text label mark] act;
    MessageLabel [name detail] claim accepts terms is_routine;
    LossView [title mark] from to count is_dropped is_at_receiver id;
    BranchView [title] id parent at steps current;
    OverwrittenEntry [command] process index;
    ReplicatedLogView [holders rows overwritten] title stages focus parts number index_title commit_title is_list;
    ReplicaView [name part] process leads role status byzantine commit_index progress;
    LogRowView [cells] index;
    LogEntryView [what note mark] term stage is_proposed;
    SummaryView [title parts];
    SummarySectionView [title answer lines];
    SummaryLineView [text mark] who;
    TimeSeriesView [title promised] points bound since series;
    ScriptView [faults stops violation missed_goal points] length allow_restarts is_changed is_built_in is_counterexample intervened_at what_ifs
        picture faded attempt;
    Chapter [reason] rules breaks_rule kinds is_latest;
    ScreenView [buttons acted announcement]
        headline ladder promise challenge pictures is_wide is_endless opening is_opening keeps_drawing run_number;
    Announcement [text] step;
    ActionButton [label] name kind;
    UserAction [target text] step kind act is_replayed;
    ScriptedFault [title] step kind;
    ViolationView [title cause explanation headline reason data_flow] step property;
    DataFlow [lines check variables];
    KeyLine [text] step line code;
    ReadVariable [name] value part written;
    IdSpaceView [nodes route join spread repair] hierarchy
        cited is_lookup_aside newcomer digit_bits format is_tree keys large_link lookup maintenance;
    PeerView [mark tables] id is_member is_moved is_named pointers claim;
    PeerTable [title columns rows];
    PeerCell [text correction note] node is_used is_heading;
    RoutedHop [choice] from to transit latency;
    RoutingChoice [why table] rule range referrer;
    JoinView [route tables] node suppliers;
    SpreadView [title] subject informed trail;
    RepairView [title changes] hides_lookup;
    TableChange [text] node;
    EventView [text received sends ignored labels]
        step time kind process decided proposed causes lamport clock reading turn cut_off turned;
    EventLabel [sentence text note meaning bar milestone mark]
        process tone repeats is_minor;
    ArrowLabel [text instance] is_minor is_value is_timestamp is_reply;
    PhaseChart [views conflict] client sequence previous next is_followed replicas quorum faults outages priority main_view;
    ChartView [marks messages change] view;
    ChartMark [request other] phase process step voters prepared_in note;
    ChartMessage [request] id kind phase from to sent ended fate;
    ChartChange [awaited lost] trigger decision;
    GridView [rows groups] title corner links quorum_title key placeholder pinned;
    GridRow [name about] process role status byzantine leads markers;
    GridGroup [attempt title subtitle columns cells quorums footer] id;
    GridRemark [text mark] tone;
    GridCell [text short note short_note about mark] process column step form term is_conflict is_faint click;
    GridQuorum [outcome about mark] column members step is_conflict;
    EventMessage [text label mark] id from to kind sent_step lost is_receiver_down forged;
}
