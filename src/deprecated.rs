//! Former names in the public interface, which keep programs written for earlier versions compiling.
//!
//! Structs are type aliases, so that the compiler warns about their use. The other items are
//! re-exports, because an alias cannot replace an enum in a `use` path, a function or a trait.

pub mod export {
    #[deprecated = "renamed to `RasterImage`"]
    pub type Picture = bivalent_playground::export::RasterImage;

    #[deprecated = "renamed to `Rasterizer`"]
    pub use bivalent_playground::export::Rasterizer as Raster;
    #[deprecated = "renamed to `link_svg`"]
    pub use bivalent_playground::export::link_svg as of_link;
    #[cfg(feature = "cli")]
    #[deprecated = "renamed to `rasterize`"]
    pub use bivalent_playground::export::rasterize as raster;
    #[deprecated = "renamed to `session_svg`"]
    pub use bivalent_playground::export::session_svg as figure;
}

pub mod history {
    #[deprecated = "renamed to `RecordedHistory`"]
    pub type Record = bivalent_history::RecordedHistory;

    #[deprecated = "renamed to `CitedOperation`"]
    pub use bivalent_history::CitedOperation as Named;
    #[deprecated = "renamed to `ConsistencyModel`"]
    pub use bivalent_history::ConsistencyModel as Question;
    #[deprecated = "renamed to `ConsistencyVerdict`"]
    pub use bivalent_history::ConsistencyVerdict as Verdict;
    #[deprecated = "renamed to `DEFAULT_LIMIT`"]
    pub use bivalent_history::DEFAULT_LIMIT as USUAL_LIMIT;
    #[deprecated = "renamed to `DataModelKind`"]
    pub use bivalent_history::DataModelKind as Model;
    #[deprecated = "renamed to `HistoryError`"]
    pub use bivalent_history::HistoryError as BadHistory;
    #[deprecated = "renamed to `OrderFlaw`"]
    pub use bivalent_history::OrderFlaw as Flaw;
    #[deprecated = "renamed to `TypedHistory`"]
    pub use bivalent_history::TypedHistory as Operations;
}

pub mod history_lab {
    #[deprecated = "renamed to `HistoryEditor`"]
    pub type Lab = bivalent_history::lab::HistoryEditor;

    #[deprecated = "renamed to `HistoryEditorError`"]
    pub use bivalent_history::lab::HistoryEditorError as BadLab;
    #[deprecated = "renamed to `to_recorded_history`"]
    pub use bivalent_history::lab::to_recorded_history as record;
}

pub mod session {
    #[deprecated = "renamed to `ConditionError`"]
    pub type BadCondition = bivalent_playground::ConditionError;
    #[deprecated = "renamed to `ConditionFacts`"]
    pub type Facts = bivalent_playground::ConditionFacts;
    #[cfg(feature = "cli")]
    #[deprecated = "renamed to `SearchStrategy`"]
    pub type Plan = bivalent_playground::SearchStrategy;
    #[cfg(feature = "cluster")]
    #[deprecated = "renamed to `VisitedSet`"]
    pub type Seen = bivalent_playground::VisitedSet;

    #[cfg(feature = "cluster")]
    #[deprecated = "renamed to `DistributedSearch`"]
    pub use bivalent_playground::DistributedSearch as Shared;
    #[deprecated = "renamed to `Document`"]
    pub use bivalent_playground::Document as Opened;
    #[deprecated = "renamed to `RunFileError`"]
    pub use bivalent_playground::RunFileError as BadFile;
    #[deprecated = "renamed to `SavedTreeError`"]
    pub use bivalent_playground::SavedTreeError as BadKept;
    #[cfg(feature = "cluster")]
    #[deprecated = "renamed to `WorkItem`"]
    pub use bivalent_playground::WorkItem as Visit;
    #[deprecated = "renamed to `failure_table_row`"]
    pub use bivalent_playground::failure_table_row as failures;
    #[deprecated = "renamed to `open_at_link_step`"]
    pub use bivalent_playground::open_at_link_step as arrive;
    #[deprecated = "renamed to `open_at_start`"]
    pub use bivalent_playground::open_at_start as start;
    #[deprecated = "renamed to `recent_events`"]
    pub use bivalent_playground::recent_events as events_of;
    #[deprecated = "renamed to `salvage`"]
    pub use bivalent_playground::salvage as mend;
}

pub mod session_task {
    #[deprecated = "renamed to `LinkInterventions`"]
    pub type Deeds = bivalent_playground::task::LinkInterventions;

    #[deprecated = "renamed to `count_by_category`"]
    pub use bivalent_playground::task::count_by_category as tally;
    #[deprecated = "renamed to `grade`"]
    pub use bivalent_playground::task::grade as judge;
    #[deprecated = "renamed to `propose_tasks`"]
    pub use bivalent_playground::task::propose_tasks as pose;
}

pub mod wire {
    pub use bivalent_wire::search::schedule as widening;
    #[deprecated = "renamed to `SummaryView`"]
    pub type AccountView = bivalent_wire::SummaryView;
    #[deprecated = "renamed to `GoalCandidate`"]
    pub type Aim = bivalent_wire::GoalCandidate;
    #[deprecated = "renamed to `AnswerKey`"]
    pub type Answers = bivalent_wire::AnswerKey;
    #[deprecated = "renamed to `TaskSpec`"]
    pub type Assignment = bivalent_wire::TaskSpec;
    #[deprecated = "renamed to `TaskAttempt`"]
    pub type Attempt = bivalent_wire::TaskAttempt;
    #[deprecated = "renamed to `QuestionError`"]
    pub type BadQuestion = bivalent_wire::QuestionError;
    #[deprecated = "renamed to `LessonSection`"]
    pub type Beat = bivalent_wire::LessonSection;
    #[deprecated = "renamed to `CounterpartRun`"]
    pub type Beside = bivalent_wire::CounterpartRun;
    #[deprecated = "renamed to `InjectedBug`"]
    pub type BrokenRule = bivalent_wire::InjectedBug;
    #[deprecated = "renamed to `InjectedBug`"]
    pub type SeededBug = bivalent_wire::InjectedBug;
    #[deprecated = "renamed to `MessageMatrixCell`"]
    pub type Cell = bivalent_wire::MessageMatrixCell;
    #[deprecated = "renamed to `SummarySectionView`"]
    pub type ChapterView = bivalent_wire::SummarySectionView;
    #[deprecated = "renamed to `AnswerOption`"]
    pub type Choice = bivalent_wire::AnswerOption;
    #[deprecated = "renamed to `ShownClocks`"]
    pub type Clocks = bivalent_wire::ShownClocks;
    #[deprecated = "renamed to `NextStep`"]
    pub type Coming = bivalent_wire::NextStep;
    #[deprecated = "renamed to `BranchComparison`"]
    pub type Comparison = bivalent_wire::BranchComparison;
    #[deprecated = "renamed to `TimeSeriesView`"]
    pub type CurveView = bivalent_wire::TimeSeriesView;
    #[deprecated = "renamed to `EventBatch`"]
    pub type Events = bivalent_wire::EventBatch;
    #[deprecated = "renamed to `ExerciseList`"]
    pub type Exercises = bivalent_wire::ExerciseList;
    #[deprecated = "renamed to `ExpectedVerdict`"]
    pub type Expectation = bivalent_wire::ExpectedVerdict;
    #[deprecated = "renamed to `ExplorationStatus`"]
    pub type Explored = bivalent_wire::ExplorationStatus;
    #[deprecated = "renamed to `FaultBudget`"]
    pub type Faults = bivalent_wire::FaultBudget;
    #[deprecated = "renamed to `StateField`"]
    pub type Field = bivalent_wire::StateField;
    #[deprecated = "renamed to `FigureOptions`"]
    pub type Figure = bivalent_wire::FigureOptions;
    #[deprecated = "renamed to `ExportedFile`"]
    pub type File = bivalent_wire::ExportedFile;
    #[deprecated = "renamed to `Counterexample`"]
    pub type Finding = bivalent_wire::Counterexample;
    #[deprecated = "renamed to `ContinuationView`"]
    pub type Future = bivalent_wire::ContinuationView;
    #[deprecated = "renamed to `QuorumProgress`"]
    pub type Gathering = bivalent_wire::QuorumProgress;
    #[deprecated = "renamed to `TaskGoal`"]
    pub type Goal = bivalent_wire::TaskGoal;
    #[deprecated = "renamed to `ReplicaView`"]
    pub type HolderView = bivalent_wire::ReplicaView;
    #[deprecated = "renamed to `LogEntryView`"]
    pub type HoldingView = bivalent_wire::LogEntryView;
    #[deprecated = "renamed to `ConditionResult`"]
    pub type Judgement = bivalent_wire::ConditionResult;
    #[deprecated = "renamed to `HistoryView`"]
    pub type LabView = bivalent_wire::HistoryView;
    #[deprecated = "renamed to `PropertyStatus`"]
    pub type Lane = bivalent_wire::PropertyStatus;
    #[deprecated = "renamed to `ReplicatedLogView`"]
    pub type LedgerView = bivalent_wire::ReplicatedLogView;
    #[deprecated = "renamed to `LessonList`"]
    pub type Lessons = bivalent_wire::LessonList;
    #[deprecated = "renamed to `SummaryLineView`"]
    pub type LineView = bivalent_wire::SummaryLineView;
    #[deprecated = "renamed to `NetworkLinkView`"]
    pub type LinkView = bivalent_wire::NetworkLinkView;
    #[deprecated = "renamed to `MessageMatrix`"]
    pub type Matrix = bivalent_wire::MessageMatrix;
    #[deprecated = "renamed to `TaskRestrictions`"]
    pub type Means = bivalent_wire::TaskRestrictions;
    #[deprecated = "renamed to `ReplayableMessage`"]
    pub type Memento = bivalent_wire::ReplayableMessage;
    #[deprecated = "renamed to `DiagnosticView`"]
    pub type MistakeView = bivalent_wire::DiagnosticView;
    #[deprecated = "renamed to `LogUpdate`"]
    pub type News = bivalent_wire::LogUpdate;
    #[deprecated = "renamed to `StepNote`"]
    pub type Note = bivalent_wire::StepNote;
    #[deprecated = "renamed to `ConsistencyVerdictView`"]
    pub type OrderView = bivalent_wire::ConsistencyVerdictView;
    #[deprecated = "renamed to `RunOutcomeView`"]
    pub type Outcome = bivalent_wire::RunOutcomeView;
    #[deprecated = "renamed to `ValenceView`"]
    pub type Outlook = bivalent_wire::ValenceView;
    #[deprecated = "renamed to `ForgeableField`"]
    pub type Part = bivalent_wire::ForgeableField;
    #[deprecated = "renamed to `EventMessage`"]
    pub type Passage = bivalent_wire::EventMessage;
    #[deprecated = "renamed to `TaskSuggestions`"]
    pub type Posed = bivalent_wire::TaskSuggestions;
    #[deprecated = "renamed to `LinkQualityView`"]
    pub type QualityView = bivalent_wire::LinkQualityView;
    #[deprecated = "renamed to `AdversaryResult`"]
    pub type Resisted = bivalent_wire::AdversaryResult;
    #[deprecated = "renamed to `LogRowView`"]
    pub type RowView = bivalent_wire::LogRowView;
    #[deprecated = "renamed to `RoundResult`"]
    pub type Searched = bivalent_wire::RoundResult;
    #[deprecated = "renamed to `ComparedBranch`"]
    pub type Side = bivalent_wire::ComparedBranch;
    #[deprecated = "renamed to `Submission`"]
    pub type Signature = bivalent_wire::Submission;
    #[deprecated = "renamed to `SearchTopic`"]
    pub type Subject = bivalent_wire::SearchTopic;
    #[deprecated = "renamed to `MessageComplexityView`"]
    pub type TariffView = bivalent_wire::MessageComplexityView;
    #[deprecated = "renamed to `LessonTask`"]
    pub type Task = bivalent_wire::LessonTask;
    #[deprecated = "renamed to `SideBySideRun`"]
    pub type Telling = bivalent_wire::SideBySideRun;
    #[deprecated = "renamed to `ExerciseTopic`"]
    pub type Topic = bivalent_wire::ExerciseTopic;
    #[deprecated = "renamed to `RunView`"]
    pub type View = bivalent_wire::RunView;

    #[deprecated = "renamed to `ColourTheme`"]
    pub use bivalent_wire::ColourTheme as Shade;
    #[deprecated = "renamed to `DiagramAxis`"]
    pub use bivalent_wire::DiagramAxis as Axis;
    #[deprecated = "renamed to `ExportFormat`"]
    pub use bivalent_wire::ExportFormat as Format;
    #[deprecated = "renamed to `FileContent`"]
    pub use bivalent_wire::FileContent as Content;
    #[deprecated = "renamed to `HistoryValue`"]
    pub use bivalent_wire::HistoryValue as Item;
    #[deprecated = "renamed to `IdentityRc`"]
    pub use bivalent_wire::IdentityRc as Shared;
    #[deprecated = "renamed to `MAX_CLIENTS`"]
    pub use bivalent_wire::MAX_CLIENTS as MOST_CLIENTS;
    #[deprecated = "renamed to `MAX_OBJECTS`"]
    pub use bivalent_wire::MAX_OBJECTS as MOST_OBJECTS;
    #[deprecated = "renamed to `MAX_QUESTION_TEXT`"]
    pub use bivalent_wire::MAX_QUESTION_TEXT as MOST_ASKED;
    #[deprecated = "renamed to `MAX_TASKS`"]
    pub use bivalent_wire::MAX_TASKS as MOST_TASKS;
    #[deprecated = "renamed to `MilestoneTarget`"]
    pub use bivalent_wire::MilestoneTarget as Play;
    #[deprecated = "renamed to `OPTION_COUNT_RANGE`"]
    pub use bivalent_wire::OPTION_COUNT_RANGE as ANSWERS;
    #[deprecated = "renamed to `ObjectType`"]
    pub use bivalent_wire::ObjectType as Object;
    #[deprecated = "renamed to `OperationKind`"]
    pub use bivalent_wire::OperationKind as Deed;
    #[deprecated = "renamed to `ParameterGroup`"]
    pub use bivalent_wire::ParameterGroup as Group;
    #[deprecated = "renamed to `QuestionKind`"]
    pub use bivalent_wire::QuestionKind as Asks;
    #[deprecated = "renamed to `RandomStrategy`"]
    pub use bivalent_wire::RandomStrategy as Method;
    #[deprecated = "renamed to `SearchRound`"]
    pub use bivalent_wire::SearchRound as Round;
    #[deprecated = "renamed to `SearchTarget`"]
    pub use bivalent_wire::SearchTarget as Sought;
    #[deprecated = "renamed to `StatusChange`"]
    pub use bivalent_wire::StatusChange as Turn;
    #[deprecated = "renamed to `StopCondition`"]
    pub use bivalent_wire::StopCondition as Until;
    #[deprecated = "renamed to `VerdictStatus`"]
    pub use bivalent_wire::VerdictStatus as Status;
    #[deprecated = "renamed to `title_with_bugs`"]
    pub use bivalent_wire::title_with_bugs as heading;
}

pub mod wire_fragment {
    #[deprecated = "renamed to `FragmentError`"]
    pub use bivalent_wire::fragment::FragmentError as BadFragment;
    #[deprecated = "renamed to `LinkEncoding`"]
    pub use bivalent_wire::fragment::LinkEncoding as Form;
    #[deprecated = "renamed to `LinkFragment`"]
    pub use bivalent_wire::fragment::LinkFragment as Fragment;
    #[deprecated = "renamed to `NEWER_VERSION_WARNING`"]
    pub use bivalent_wire::fragment::NEWER_VERSION_WARNING as FROM_LATER;
    #[deprecated = "renamed to `PARTIAL_LINK_WARNING`"]
    pub use bivalent_wire::fragment::PARTIAL_LINK_WARNING as READ_IN_PART;
    #[deprecated = "renamed to `shareable_link`"]
    pub use bivalent_wire::fragment::shareable_link as offer;
    #[deprecated = "renamed to `without_last_part`"]
    pub use bivalent_wire::fragment::without_last_part as without_end;
}

pub mod wire_overlay {
    #[deprecated = "renamed to `RingUnitView`"]
    pub type ArcView = bivalent_wire::overlay::RingUnitView;
    #[deprecated = "renamed to `OverlayStatsView`"]
    pub type ComparedView = bivalent_wire::overlay::OverlayStatsView;
    #[deprecated = "renamed to `ManualLookupView`"]
    pub type HandView = bivalent_wire::overlay::ManualLookupView;
    #[deprecated = "renamed to `OverlayPropertyStatus`"]
    pub type LaneView = bivalent_wire::overlay::OverlayPropertyStatus;
    #[deprecated = "renamed to `LookupStatsView`"]
    pub type MeasureView = bivalent_wire::overlay::LookupStatsView;
    #[deprecated = "renamed to `NodePositionsView`"]
    pub type OutlineView = bivalent_wire::overlay::NodePositionsView;
    #[deprecated = "renamed to `PaperFigureView`"]
    pub type PublishedView = bivalent_wire::overlay::PaperFigureView;
    #[deprecated = "renamed to `BandwidthView`"]
    pub type RateView = bivalent_wire::overlay::BandwidthView;
    #[deprecated = "renamed to `IntervalStatsView`"]
    pub type SampleView = bivalent_wire::overlay::IntervalStatsView;
    #[deprecated = "renamed to `DisseminationView`"]
    pub type WaveView = bivalent_wire::overlay::DisseminationView;
    #[deprecated = "renamed to `JobProgressView`"]
    pub type WorkView = bivalent_wire::overlay::JobProgressView;
}

pub mod words {
    #[deprecated = "renamed to `LocalizedError`"]
    pub use bivalent_wire::words::LocalizedError as Explain;
    #[deprecated = "renamed to `concat_spaced`"]
    pub use bivalent_wire::words::concat_spaced as spaced;
    #[deprecated = "renamed to `group_digits`"]
    pub use bivalent_wire::words::group_digits as grouped;
    #[deprecated = "renamed to `join_or_dash`"]
    pub use bivalent_wire::words::join_or_dash as row;
}
