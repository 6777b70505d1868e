//! The search for a run that never terminates, which may break the liveness assumptions.

use super::form::show_counterexample;
use super::play::button;
use super::pool::{SearchProgress, SearchRequest, WorkerPool};
use crate::context::use_page_context;
use crate::session::SessionHandle;
use crate::state::{IdentityRc, SearchStart};
use bivalent_wire::words::Phrase;
use bivalent_wire::{FaultBudget, RunView, SearchAssumptions, SearchTarget, phrase};
use yew::prelude::*;

const SHOW: Phrase = phrase!("Show a run that never terminates", "展示一个永不终止的运行");
const CANCEL: Phrase = phrase!("Cancel", "取消");
const SEARCHING: Phrase =
    phrase!("Trying crashes and early timeouts…", "正在尝试崩溃和过早的超时……");
const NOT_FOUND: Phrase = phrase!("No such run was found.", "没有找到这样的运行。");

#[derive(PartialEq, Properties)]
pub struct NonterminationSearchProps {
    pub view: IdentityRc<RunView>,
    pub limits: Option<FaultBudget>,
    pub onstart: Callback<()>,
}

/// A button that finds and shows such a run. It searches from step 0, since the open run has often
/// terminated already.
#[component]
pub fn NonterminationSearch(props: &NonterminationSearchProps) -> Html {
    let page = &use_page_context();
    let language = page.language;
    let progress = use_state_eq(|| None::<SearchProgress>);
    let pool = use_mut_ref(|| None::<WorkerPool>);
    let is_running = progress.as_ref().is_some_and(|it| it.is_running);
    let (view, limits, onstart) = (props.view.clone(), props.limits, props.onstart.clone());
    let report = progress.setter();
    let toggle = move |session: &SessionHandle| {
        let workers = (!is_running).then(|| {
            onstart.emit(());
            let (start, goal) =
                (SearchStart { view: view.clone(), step: 0, task: None }, SearchTarget::Violation);
            let request = SearchRequest {
                link: view.link.clone(),
                step: start.step,
                goal,
                limits,
                assumed: SearchAssumptions::default(),
                rounds: None,
                drops_assumptions: true,
                language,
            };
            let (session, report) = (session.clone(), report.clone());
            let on_progress = move |news: SearchProgress| match news
                .search
                .counterexample()
                .filter(|_| !news.is_running)
            {
                Some(finding) => {
                    report.set(None);
                    show_counterexample(&session, &start, goal, finding.clone());
                }
                None => report.set(Some(news)),
            };
            WorkerPool::start(request, on_progress.into())
        });
        report.set(workers.as_ref().map(WorkerPool::progress));
        pool.replace(workers);
    };
    let status = progress.as_ref().map(|progress| match &progress.error {
        Some(error) => error.clone(),
        None if is_running => SEARCHING.say(language).to_owned(),
        None => {
            let runs = progress.search.simulated().map(|it| it.describe(language));
            [NOT_FOUND.say(language), &runs.unwrap_or_default()].join(language.gap())
        }
    });
    html! {
        <div class="nontermination" aria-live="polite">
            { button(page, "button", Html::default(), if is_running { CANCEL } else { SHOW }, Box::new(toggle)) }
            if let Some(status) = status { <p class="quiet small">{ status }</p> }
        </div>
    }
}
