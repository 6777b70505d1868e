//! Programs that were written against earlier versions of the public interface still compile and run.
#![expect(deprecated, reason = "the former names are the subject")]

/// Every path of the public interface in version 0.1.
#[expect(unused_imports, reason = "the imports only have to resolve")]
mod paths {
    use bivalent::export::{
        ExportError as _, Picture as _, Raster as _, export as _, export_history as _,
        export_overlay as _, figure as _, of_link as _, raster as _,
    };
    use bivalent::history::lab::{
        BadLab as _, Lab as _, NAME as _, gallery as _, link_of as _, record as _,
    };
    use bivalent::history::{
        BadHistory as _, Flaw as _, Model as _, Named as _, Operations as _, Question as _,
        Record as _, USUAL_LIMIT as _, Verdict as _, is_history as _, read as _,
    };
    use bivalent::session::task::{
        Deeds as _, attempt as _, judge as _, outcome as _, pose as _, tally as _,
    };
    use bivalent::session::{
        BadCondition as _, BadFile as _, BadKept as _, Condition as _, Facts as _, Link as _,
        LinkError as _, MAX_STEPS as _, OpenError as _, Opened as _, Plan as _, Reductions as _,
        Session as _, arrive as _, events_of as _, failures as _, first_link as _, gallery as _,
        import as _, json as _, link_of as _, mend as _, open as _, restore as _, start as _,
    };
    #[cfg(feature = "cluster")]
    use bivalent::session::{Seen as _, Shared as _, Visit as _};
    use bivalent::wire::fragment::{
        BadFragment as _, FROM_LATER as _, Form as _, Fragment as _, READ_IN_PART as _, offer as _,
        pack as _, scenario_name as _, unpack as _, without_end as _, write as _,
    };
    use bivalent::wire::overlay::{
        ArcView as _, ColumnView as _, ComparedView as _, EntryView as _, HandView as _,
        HopView as _, LaneView as _, MeasureView as _, NodeView as _, OutlineView as _,
        OverlayAnswer as _, OverlayCommand as _, OverlayView as _, PublishedView as _,
        RateView as _, RouteView as _, SampleView as _, TableRowView as _, TableView as _,
        TrafficView as _, WaveView as _, WorkView as _,
    };
    use bivalent::wire::{
        ANSWERS as _, AccountView as _, Aim as _, Answer as _, Answers as _, Asks as _,
        Assignment as _, Attempt as _, Axis as _, BadQuestion as _, Beat as _, Beside as _,
        BranchView as _, BrokenRule as _, Cell as _, ChapterView as _, Choice as _, Clocks as _,
        Coming as _, Command as _, Comparison as _, Content as _, CurveView as _, Deed as _,
        EventKind as _, EventView as _, Events as _, ExerciseView as _, Exercises as _,
        Expectation as _, Explored as _, FailureCell as _, FailureModel as _, FailureRow as _,
        Faults as _, Field as _, Figure as _, File as _, Finding as _, Format as _, Future as _,
        Gallery as _, Gathering as _, Goal as _, Group as _, HolderView as _, HoldingView as _,
        InputView as _, Item as _, Judgement as _, LabView as _, Lane as _, LedgerView as _,
        Lesson as _, LessonEntry as _, Lessons as _, LineView as _, LinkView as _, MOST_ASKED as _,
        MOST_CLIENTS as _, MOST_OBJECTS as _, MOST_TASKS as _, Matrix as _, Means as _,
        Memento as _, MessageView as _, Method as _, MilestoneView as _, MistakeView as _,
        News as _, Note as _, Object as _, OperationView as _, OrderView as _, Outcome as _,
        Outlook as _, ParameterView as _, Part as _, Passage as _, Play as _, Posed as _,
        Prediction as _, ProcessStatus as _, ProcessView as _, ProgramView as _, ProtocolView as _,
        QualityView as _, Question as _, Request as _, Resisted as _, Response as _, Round as _,
        RowView as _, ScenarioView as _, SceneView as _, Searched as _, Shade as _, Shared as _,
        Side as _, Signature as _, Sought as _, Status as _, Subject as _, TariffView as _,
        Task as _, Telling as _, TimerView as _, Topic as _, Turn as _, Until as _, View as _,
        Worksheet as _, ZoneView as _, heading as _, object_name as _, pack as _, unpack as _,
        without_question as _,
    };
    use bivalent::words::{
        Explain as _, Language as _, Phrase as _, clip as _, grouped as _, list as _, one_of as _,
        or_dash as _, percent as _, row as _, spaced as _,
    };
    use bivalent::worker::Worker as _;
}

use bivalent::export::export;
use bivalent::history::{self, Record, USUAL_LIMIT, Verdict};
use bivalent::session::{Opened, Session, arrive, events_of, open};
use bivalent::wire::{Explored, Faults, Figure, Format, Lane, Sought, Status, View};
use bivalent::words::{Explain, Language};

#[test]
fn run_is_stepped_inspected_and_exported_by_its_former_names() {
    let mut run = open("#v1/paxos?n=3").expect("the link is valid");
    run.step(5);
    run.seek(run.at() - 1);
    run.act("crash.2").expect("p2 is running");
    let error = run.act("crash.9").expect_err("there is no p9");
    assert!(error.explain(Language::English).contains("p9"));

    let View { lanes, step, .. } = run.view(Language::English);
    assert!(lanes.iter().all(|Lane { verdict, .. }| *verdict != Status::Violated));
    assert_eq!(events_of(&run, 2, Language::English).len(), 2);
    let again = arrive(run.link()).expect("its own link opens");
    assert_eq!((Session::at(&again), again.digest()), (step, run.digest()));
    assert!(matches!(Opened::open(&run.link().text()), Ok(Opened::Run(_))));

    let file = export(&mut run, Format::Svg, Figure::default(), Language::English, None);
    assert!(file.expect("SVG needs no rasterizer").name.ends_with(".svg"));
}

#[test]
fn run_is_model_checked_by_its_former_names() {
    let mut run = open("#v1/ring?bug=twins").expect("the link is valid");
    let result = run.explore(Sought::Violation, Faults::default(), 100_000, Language::English);
    let Explored { way, .. } = result.expect("the ring has properties");
    run.act(&way.expect("a counterexample")).expect("the counterexample replays");
    assert!(run.first(Status::Violated).is_some());
}

#[test]
fn history_is_checked_by_its_former_names() {
    let stale_read = "{:process 0 :type :invoke :f :write :value 1}
        {:process 0 :type :ok :f :write :value 1}
        {:process 0 :type :invoke :f :write :value 2}
        {:process 0 :type :ok :f :write :value 2}
        {:process 1 :type :invoke :f :read :value nil}
        {:process 1 :type :ok :f :read :value 1}";
    let record: Record = history::read(stale_read, None).expect("the history is valid");
    assert!(matches!(record.linearizable(USUAL_LIMIT), Verdict::No(_)));
}
