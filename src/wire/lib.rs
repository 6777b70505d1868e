//! Everything that both the page and the engine need: their messages and views, and the syntax of
//! links.
//!
//! A [`Request`] carries a [`Command`] to the engine, and a [`Response`] brings the [`Answer`]
//! back. The embed's script interface and the browser tests use the same types. The page learns
//! about a run only through them.

pub mod compact;
mod course;
mod identity_rc;
pub mod intervention;
pub mod link;
pub mod navigation;
pub mod notation;
pub mod overlays;
pub mod presentation;
pub mod property;
mod search;
#[cfg(test)]
mod typescript;
pub mod view;
pub mod words;
pub mod worker;

pub use course::exercise::{ExerciseList, ExerciseTopic, ExerciseView};
pub use course::lesson::{
    AnswerOption, ComparisonPictures, Lesson, LessonEntry, LessonSection, LessonTask, Prediction,
    ProofFigure, SectionChallenge, SectionRole, TaskGoal,
};
pub use course::question::{
    AnswerKey, MAX_QUESTION_TEXT, OPTION_COUNT_RANGE, Question, QuestionError, QuestionKind,
    Submission, TaskRestrictions, TaskSpec, TaskWorlds, World, WorldKind, without_question,
};
pub use course::task::{
    ChecklistItem, GoalCandidate, RunOutcomeView, SearchBounds, TaskAttempt, TaskChecklist,
    TaskSuggestions,
};
pub use course::worksheet::{MAX_TASKS, Worksheet};
pub use identity_rc::IdentityRc;
pub use link::editor_link::EditorLink;
pub use navigation::failures::{FailureCell, FailureRow};
pub use navigation::gallery::{
    ExpectedVerdict, Gallery, MilestoneTarget, MilestoneView, ProtocolView, ScenarioView,
    SearchTopic,
};
pub use search::budget::{DEFAULT_FAULT_BUDGET, FaultBudget, UNLIMITED};
pub use search::cause::{CauseKind, CheckedCause};
pub use search::explore::{
    Counterexample, ExplorationStatus, RoundResult, SearchAssumptions, SearchRound, SearchScope,
    SearchTarget, StuckCause, SuggestedAssumption,
};
pub use search::judge::{Doubt, SearchEvidence, Verdict};
pub use search::observations::{Observations, RunWarning, UnreachedAssertion};
pub use search::plan::{SearchPlan, SearchSystem, ShownFinding, SystemKind};
pub use search::result_table::{
    Coverage, FaultRow, LossBound, PropertyResult, PropertyRow, ResultTable,
};
pub use search::simulation::{FindingKind, SimulatedRuns, TimingCause, describe_latency};
pub use search::summary::{
    Conclusion, SearchSummary, describe_made_up_messages, describe_unreached_handlers,
};
pub use search::valence::AdversaryResult;
pub use view::annotation::{ArrowLabel, BarChange, BarTone, EventLabel, LabelTone};
pub use view::branches::{BranchView, CounterpartRun, StepNote};
pub use view::card::Emphasis;
pub use view::challenge::{
    ChallengeVerdict, ChallengeView, Gesture, HOME_LADDER, Ladder, LadderStep, ProcessClick,
};
pub use view::curve::{Series, TimeSeriesView};
pub use view::ends::RunEnds;
pub use view::events::{
    EventBatch, EventMessage, EventView, MessageComplexityView, MessageMatrix, MessageMatrixCell,
};
pub use view::focus::Focus;
pub use view::graph::{
    FLP_LESSON, FLP_LINK, FLP_NAME, FLP_TITLE, GraphMove, GraphNode, GraphView, Valency, has_graph,
};
pub use view::grid::{
    CellForm, GridCell, GridGroup, GridLink, GridQuorum, GridRemark, GridRow, GridSymbol, GridView,
};
pub use view::history::{
    ArrowCause, ConsistencyVerdictView, HistoryValue, HistoryView, MAX_CLIENTS, MAX_OBJECTS,
    ObjectType, OperationKind, OperationView, OrderArrow, object_name,
};
pub use view::hybrid::HybridTimestamp;
pub use view::outcome::{OfferedSetting, Outcome, OutcomeKind, Proposal, RepairResult, Sequel};
pub use view::phases::{
    ChangeTrigger, ChartChange, ChartClient, ChartMark, ChartMessage, ChartPhase, ChartView, Fate,
    MarkNote, NULL_REQUEST, NewViewChoice, Outage, OutageKind, PhaseChart,
};
pub use view::process::{
    ForgeableField, Lie, LossView, MessageView, ProcessView, ReplayableMessage, StateField,
    TimerView,
};
pub use view::quorums::QuorumSystem;
pub use view::replicated_log::{
    LogEntryView, LogRowView, OverwrittenEntry, QuorumProgress, ReplicaView, ReplicatedLogView,
    SceneView, SideBySideRun, SummaryLineView, SummarySectionView, SummaryView,
};
pub use view::role::{MessageLabel, RoleKind, RoleView};
pub use view::run::{
    InjectedBug, LinkQualityView, NetworkLinkView, NextStep, OffRule, RunDifference, RunView,
    title_with_bugs,
};
pub use view::screen::{ActionButton, ActionKind, Announcement, ScreenView, UserAction, run_label};
pub use view::script::{
    Chapter, DataFlow, EventNote, FaultKind, KeyLine, ReadVariable, ScriptView, ScriptedFault,
    Stop, StopKind, ViolationView,
};
pub use view::settings::{
    CLEAN_RUN, CLIENTS, DiagnosticView, InputView, ParameterGroup, ParameterView, ProgramView,
};
pub use view::status::{
    EventKind, FailureModel, ProcessStatus, PropertyStatus, StatusChange, VerdictStatus,
};
pub use view::story::Story;
pub use view::value_bands::{
    BandFailure, BandSegment, BandToken, MessageTokens, TimerMark, TokenChange, TokenForm,
    ValueBands,
};
pub use worker::answer::{Answer, ConditionResult, ExportedFile, FileContent, LogUpdate, Response};
pub use worker::command::{Command, Request, StopCondition};
pub use worker::export_format::ExportFormat;
pub use worker::figure_options::{ColourTheme, DiagramAxis, FigureOptions, ShownClocks};
pub use worker::moves::{Move, MoveRules};
pub use worker::packet::{pack, unpack};
