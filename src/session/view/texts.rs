//! Lists the texts of a view that can name a process or a key.
//!
//! Each list names every field of its type, so a new field does not compile until it is classified.

use bivalent_wire::identifiers::{IdRegion, IdSpaceView, PeerCell, PeerTable, PeerView};
use bivalent_wire::routing::{JoinView, RoutedHop, RoutingChoice, SpreadView};
use bivalent_wire::{
    ActionButton, ArrowLabel, BandSegment, BandToken, BarChange, BranchView, ComparedBranch,
    DataFlow, EventLabel, EventMessage, EventView, GridCell, GridGroup, GridQuorum, GridRemark,
    GridRow, GridView, InjectedBug, KeyLine, Lie, LogEntryView, LogRowView, LossView, MessageLabel,
    MessageTokens, MessageView, Outcome, ParameterView, ProcessView, PropertyStatus, Proposal,
    ReadVariable, ReplayableMessage, ReplicaView, ReplicatedLogView, RunDifference, RunView,
    ScreenView, ScriptView, ScriptedFault, StateField, Stop, StopKind, Story, SummaryLineView,
    SummarySectionView, SummaryView, TimeSeriesView, TimerMark, TimerView, UserAction, ValueBands,
    ViolationView,
};

/// A value that contains texts about processes.
pub(crate) trait Texts {
    fn for_each_text(&mut self, visit: &mut dyn FnMut(&mut String));
}

impl Texts for String {
    fn for_each_text(&mut self, visit: &mut dyn FnMut(&mut String)) {
        visit(self);
    }
}

impl<T: Texts> Texts for Option<T> {
    fn for_each_text(&mut self, visit: &mut dyn FnMut(&mut String)) {
        self.iter_mut().for_each(|it| it.for_each_text(visit));
    }
}

impl<T: Texts> Texts for Vec<T> {
    fn for_each_text(&mut self, visit: &mut dyn FnMut(&mut String)) {
        self.iter_mut().for_each(|it| it.for_each_text(visit));
    }
}

impl Texts for (String, String) {
    fn for_each_text(&mut self, visit: &mut dyn FnMut(&mut String)) {
        visit(&mut self.0);
        visit(&mut self.1);
    }
}

impl Texts for BarChange {
    fn for_each_text(&mut self, visit: &mut dyn FnMut(&mut String)) {
        if let Self::Open(_, text) | Self::Return(text) = self {
            visit(text);
        }
    }
}

impl Texts for ParameterView {
    fn for_each_text(&mut self, visit: &mut dyn FnMut(&mut String)) {
        visit(&mut self.help);
        self.options.iter_mut().for_each(|(_, title)| visit(title));
    }
}

impl Texts for Stop {
    fn for_each_text(&mut self, visit: &mut dyn FnMut(&mut String)) {
        let Self { title, caption, kind, step: _, process: _, focus: _, is_milestone: _ } = self;
        // A note is the author's own text.
        if *kind != StopKind::Note {
            visit(title);
            visit(caption);
        }
    }
}

/// Implements [`Texts`]. The fields in brackets contain texts about processes, and those after
/// them are numbers, identifiers, fixed labels or the user's own words.
macro_rules! texts {
    ($($Type:ident [$($text:ident)*] $($other:ident)*;)*) => {$(
        impl Texts for $Type {
            fn for_each_text(&mut self, visit: &mut dyn FnMut(&mut String)) {
                let Self { $($text,)* $($other: _,)* } = self;
                $($text.for_each_text(visit);)*
            }
        }
    )*};
}

texts! {
    RunView [title about happened warnings lanes processes messages branches ledger grid account curve script overlay
        broken_rules parameters outcome conclusion screen losses value_bands difference]
        rules rules_note
        challenge protocol algorithm opens main_properties failed_property actions lesson beside scenario program step steps
        trace outline target now coming timed quiescent digest under_way topology cuts quality links by_hand
        edge_lag clocks base per_unit jitter fifo can_undo can_redo link notes inputs schedule
        schedule_title crashes crashes_title kinds values conducts tolerated has_history quorum_attack operations phases;
    ValueBands [segments messages timers] last failure;
    BandSegment [tokens] step process status colour is_outlined;
    MessageTokens [tokens] id step is_relevant;
    BandToken [text] form colour variable change is_secondary;
    TimerMark [name] step is_cancelled changes_variable;
    RunDifference [other] step settings;
    InjectedBug [title] parameter restored;
    Outcome [headline reason remedy earlier] kind step assumed link is_unproved setting is_forecast;
    Proposal [label] act step;
    Story [title about stops outcome forecast] bugs captions view second_view poster end;
    PropertyStatus [why progress] name title verdict verdict_title witness strip history is_stuck is_unproved;
    ProcessView [name glance caption state stable timers choices seen]
        id status status_title role x y clock clock_offset clock_drift gathering decided doomed
        fails traitor conduct lag;
    StateField [value was] name title mark changed;
    TimerView [title] id set due is_prominent;
    ReplayableMessage [title text] id from to;
    MessageView [title text label lie] id from to kind mark sent due held is_delayed sent_step forged parts;
    Lie [text label] act mark;
    MessageLabel [name detail] claim accepts terms is_routine;
    LossView [title] from to count is_dropped is_at_receiver id mark;
    BranchView [title] id parent at steps current;
    ComparedBranch [branch parts_with lanes] step time messages decided;
    ReplicatedLogView [holders rows] title stages focus parts number index_title commit_title is_list;
    ReplicaView [name part] process leads room role status byzantine commit_index progress;
    LogRowView [cells] place;
    LogEntryView [what note] mark term stage votes;
    SummaryView [title parts];
    SummarySectionView [title answer lines];
    SummaryLineView [text] who mark;
    TimeSeriesView [title promised] points bound since series;
    ScriptView [faults stops violation missed_goal] length allow_restarts is_changed is_built_in is_counterexample intervened_at what_ifs;
    ScreenView [buttons next acted] ladder promise challenge pictures is_wide is_endless opening is_opening;
    ActionButton [label] name kind;
    UserAction [target text] step kind act is_replayed;
    ScriptedFault [title] step kind;
    ViolationView [title cause explanation headline reason data_flow] step property;
    DataFlow [lines check variables];
    KeyLine [text] step line code;
    ReadVariable [name] value part written;
    IdSpaceView [nodes regions route join spread]
        cited newcomer digit_bits format is_tree keys large_link lookup maintenance;
    PeerView [mark tables] id is_member is_moved is_named pointers claim;
    PeerTable [title columns rows];
    PeerCell [text correction note] node is_used is_heading;
    RoutedHop [choice] from to transit latency;
    RoutingChoice [why table] rule range referrer;
    JoinView [route tables] node suppliers;
    SpreadView [title] subject informed trail;
    IdRegion [title] first;
    EventView [text received sends ignored labels]
        step time kind process decided proposed causes lamport clock reading turn cut_off turned;
    EventLabel [sentence text note meaning bar milestone phase] process mark tone repeats is_minor kind;
    ArrowLabel [text instance related] is_minor is_value is_timestamp is_reply;
    GridView [rows groups] title corner links key placeholder;
    GridRow [name about] process role status byzantine leads markers;
    GridGroup [title subtitle columns cells quorums footer] id;
    GridRemark [text] mark tone;
    GridCell [text short note about] process column step form mark term is_conflict click;
    GridQuorum [outcome about] column members step mark is_conflict;
    EventMessage [text label] id from to kind mark sent_step lost is_receiver_down forged;
}
