//! The macro that generates `AnyProtocol`, which forwards every call to the selected protocol.

macro_rules! define_any_protocol {
    ($($module:ident::$Protocol:ident,)*) => {
        /// Identifies one of the built-in protocols.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum AnyProtocol { $($Protocol,)* }

        impl AnyProtocol {
            /// All protocols, in the gallery's order.
            pub const ALL: &[Self] = &[$(Self::$Protocol,)*];

            /// Returns the protocol's catalog entry and exercises.
            pub fn content(self) -> &'static shared::content::AlgorithmContent {
                match self { $(Self::$Protocol => &shared::content::$module::CONTENT,)* }
            }

            /// Returns the rules that the page lists, without linking all of [`Self::content`].
            pub fn listed_rules(self) -> &'static [shared::content::RuleSpec] {
                match self { $(Self::$Protocol => linked!($module, shared::content::$module::RULES),)* }
            }

            /// Returns the switches that are settings, without linking all of [`Self::content`].
            pub fn setting_switches(self) -> &'static [shared::content::SwitchSpec] {
                match self { $(Self::$Protocol => shared::content::$module::SWITCHES,)* }
            }

            /// Returns the protocol's first screen. The editors have none.
            pub fn screen(self) -> Option<&'static shared::screen::ScreenSpec> {
                match self { $(Self::$Protocol => linked!($module, &shared::content::$module::SCREEN).as_ref(),)* }
            }
        }

        impl Protocol for AnyProtocol {
            type Process = AnyProcess;

            fn info(&self) -> &ProtocolInfo {
                match self { $(Self::$Protocol => linked!($module, &$module::ABOUT),)* }
            }

            fn process(&self, p: ProcessId, n: u32, settings: &ProtocolSettings) -> AnyProcess {
                match self {
                    $(Self::$Protocol => {
                        AnyProcess::$Protocol(Box::new(linked!($module, $module::$Protocol).process(p, n, settings).into()))
                    })*
                }
            }

            fn inputs(&self, settings: &ProtocolSettings) -> &'static [InputSpec] {
                match self { $(Self::$Protocol => linked!($module, $module::$Protocol).inputs(settings),)* }
            }

            fn settle(&self, scenario: &mut Scenario, given: &[&str]) -> Result<(), bivalent_engine::run::SettingError> {
                match self { $(Self::$Protocol => linked!($module, $module::$Protocol).settle(scenario, given),)* }
            }

            fn recorded_steps(&self, settings: &ProtocolSettings) -> Option<Vec<bivalent_engine::run::Intervention>> {
                match self { $(Self::$Protocol => linked!($module, $module::$Protocol).recorded_steps(settings),)* }
            }

            fn id_space(&self, n: u32, settings: &ProtocolSettings) -> Option<IdSpace> {
                match self { $(Self::$Protocol => linked!($module, $module::$Protocol).id_space(n, settings),)* }
            }

            fn positions(&self, n: u32, settings: &ProtocolSettings) -> Option<Vec<bivalent_engine::sim::CanvasPosition>> {
                if !parts::ID_SPACES.is_linked() {
                    return None;
                }
                match self { $(Self::$Protocol => linked!($module, $module::$Protocol).positions(n, settings),)* }
            }

            fn clocks(&self, n: u32, settings: &ProtocolSettings) -> BTreeMap<ProcessId, LocalClock> {
                match self { $(Self::$Protocol => linked!($module, $module::$Protocol).clocks(n, settings),)* }
            }

            fn logical_clock(&self, process: &AnyProcess) -> Option<u64> {
                match process { $(AnyProcess::$Protocol(it) => linked!($module, $module::$Protocol).logical_clock(&it.process),)* }
            }

            fn standing(&self, process: &AnyProcess, p: ProcessId, n: u32) -> bivalent_engine::run::Standing {
                match process { $(AnyProcess::$Protocol(it) => linked!($module, $module::$Protocol).standing(&it.process, p, n),)* }
            }

            fn sends(&self, from: ProcessId, to: ProcessId, n: u32) -> bool {
                match self { $(Self::$Protocol => linked!($module, $module::$Protocol).sends(from, to, n),)* }
            }

            fn kinds(&self, settings: &ProtocolSettings) -> &'static [(&'static str, Phrase)] {
                match self { $(Self::$Protocol => linked!($module, $module::$Protocol).kinds(settings),)* }
            }

            fn monitors(&self, settings: &ProtocolSettings) -> Vec<Box<dyn Monitor<AnyProcess>>> {
                match self {
                    $(Self::$Protocol => {
                        let all = linked!($module, $module::$Protocol).monitors(settings).into_iter();
                        all.map(|one| Box::new(ErasedMonitor(one)) as Box<dyn Monitor<AnyProcess>>).collect()
                    })*
                }
            }

            fn guarantees(&self, scenario: &Scenario) -> Vec<bivalent_engine::run::Guarantee> {
                match self { $(Self::$Protocol => linked!($module, $module::$Protocol).guarantees(scenario),)* }
            }

            fn parse_input(&self, text: &str) -> Result<AnyInput, InputError> {
                match self { $(Self::$Protocol => linked!($module, $module::$Protocol).parse_input(text).map(AnyInput::$Protocol),)* }
            }

            fn scenarios(&self) -> Vec<BuiltInScenario> {
                let mut all = match self { $(Self::$Protocol => linked!($module, $module::$Protocol).scenarios(),)* };
                all.extend(self.opening());
                all
            }

            fn default_scenario(&self) -> Scenario {
                match self { $(Self::$Protocol => linked!($module, $module::$Protocol).default_scenario(),)* }
            }
        }

        // A method that is not forwarded would compile, and give every protocol the default.
        #[deny(clippy::missing_trait_methods)]
        impl ProtocolText for AnyProtocol {
            fn process_summary(&self, process: &AnyProcess, stable: &AnyStable, n: u32, language: Language) -> ProcessSummary {
                match (process, stable) {
                    $((AnyProcess::$Protocol(it), AnyStable::$Protocol(stable)) => {
                        linked!($module, $module::$Protocol).process_summary(&it.process, stable, n, language)
                    })*
                    _ => unreachable!("{PROTOCOL_MISMATCH}"),
                }
            }

            fn appearance(&self, process: &AnyProcess, language: Language) -> bivalent_engine::run::Appearance {
                match process { $(AnyProcess::$Protocol(it) => linked!($module, $module::$Protocol).appearance(&it.process, language),)* }
            }

            fn message_label(&self, message: &AnyMessage, language: Language) -> bivalent_wire::MessageLabel {
                match message { $(AnyMessage::$Protocol(it) => linked!($module, $module::$Protocol).message_label(it, language),)* }
            }

            fn lie(&self, sender: &AnyProcess, message: &AnyMessage) -> Option<(&'static str, u32)> {
                match (sender, message) {
                    $((AnyProcess::$Protocol(it), AnyMessage::$Protocol(message)) => {
                        linked!($module, $module::$Protocol).lie(&it.process, message)
                    })*
                    _ => None,
                }
            }

            fn claim(&self, message: &AnyMessage, language: Language) -> Option<String> {
                match message { $(AnyMessage::$Protocol(it) => linked!($module, $module::$Protocol).claim(it, language),)* }
            }

            fn sketch(&self, process: &AnyProcess, outputs: &[&AnyOutput]) -> Option<bivalent_engine::run::Sketch> {
                match process {
                    $(AnyProcess::$Protocol(it) => {
                        let mut own: Vec<&<<$module::$Protocol as Protocol>::Process as bivalent_engine::sim::Process>::Output> = Vec::new();
                        for output in outputs {
                            if let AnyOutput::$Protocol(output) = *output {
                                own.push(output);
                            }
                        }
                        linked!($module, $module::$Protocol).sketch(&it.process, &own)
                    })*
                }
            }

            fn labels(&self, step: &Step<'_, AnyProcess>, language: Language) -> Vec<EventLabel> {
                match self { $(Self::$Protocol => linked!($module, $module::$Protocol).labels(&downcast_step(step), language),)* }
            }

            fn labels_in_run<'a>(
                &self,
                step: &Step<'a, AnyProcess>,
                earlier: impl Iterator<Item = Step<'a, AnyProcess>>,
                all: &dyn GlobalState<AnyProcess>,
                language: Language,
            ) -> Vec<EventLabel> {
                match self {
                    $(Self::$Protocol => {
                        let earlier = earlier.map(|it| downcast_step(&it));
                        linked!($module, $module::$Protocol).labels_in_run(&downcast_step(step), earlier, &TypedState(all), language)
                    })*
                }
            }

            fn rules(&self, step: &Step<'_, AnyProcess>, after: &AnyProcess) -> Vec<&'static str> {
                match after { $(AnyProcess::$Protocol(it) => linked!($module, $module::$Protocol).rules(&downcast_step(step), &it.process),)* }
            }

            fn rules_note(&self, all: &dyn GlobalState<AnyProcess>, language: Language) -> Option<String> {
                match self { $(Self::$Protocol => linked!($module, $module::$Protocol).rules_note(&TypedState(all), language),)* }
            }

            fn explains_steps(&self) -> bool {
                match self { $(Self::$Protocol => linked!($module, $module::$Protocol).explains_steps(),)* }
            }

            fn explain_step(&self, transition: &Transition<'_, AnyProcess>) -> bivalent_engine::run::Explanation {
                let Transition { step, before, all, language, .. } = *transition;
                match before {
                    $(AnyProcess::$Protocol(it) => linked!($module, $module::$Protocol).explain_step(&Transition::new(&downcast_step(step), &it.process, &TypedState(all), language)),)*
                }
            }

            fn has_moments(&self) -> bool {
                match self { $(Self::$Protocol => linked!($module, $module::$Protocol).has_moments(),)* }
            }

            fn moments<'a>(
                &self,
                &Transition { step, before, all, language, .. }: &Transition<'_, AnyProcess>,
                earlier: impl Iterator<Item = Step<'a, AnyProcess>>,
            ) -> Vec<bivalent_engine::run::Moment> {
                match before {
                    // The constant guard keeps the conversions of the other protocols out of the program.
                    $(AnyProcess::$Protocol(it) if $module::$Protocol.has_moments() => {
                        let earlier = earlier.map(|it| downcast_step(&it));
                        linked!($module, $module::$Protocol).moments(&Transition::new(&downcast_step(step), &it.process, &TypedState(all), language), earlier)
                    })*
                    _ => Vec::new(),
                }
            }

            fn describe_step(&self, step: &Step<'_, AnyProcess>, language: Language) -> Option<String> {
                match self { $(Self::$Protocol => linked!($module, $module::$Protocol).describe_step(&downcast_step(step), language),)* }
            }

            fn arrow_label(&self, message: &AnyMessage, language: Language) -> ArrowLabel {
                match message { $(AnyMessage::$Protocol(it) => linked!($module, $module::$Protocol).arrow_label(it, language),)* }
            }

            fn grid<'a>(
                &self,
                steps: impl FnOnce() -> Vec<Step<'a, AnyProcess>>,
                all: &dyn GlobalState<AnyProcess>,
                language: Language,
            ) -> Option<GridView> {
                match self {
                    $(Self::$Protocol => {
                        linked!($module, $module::$Protocol).grid(|| steps().iter().map(downcast_step).collect(), &TypedState(all), language)
                    })*
                }
            }

            fn kind_of(&self, message: &AnyMessage) -> usize {
                match message { $(AnyMessage::$Protocol(it) => linked!($module, $module::$Protocol).kind_of(it),)* }
            }

            fn kind(&self, message: &AnyMessage) -> (&'static str, Phrase) {
                match message { $(AnyMessage::$Protocol(it) => linked!($module, $module::$Protocol).kind(it),)* }
            }

            fn describe_message(&self, message: &AnyMessage, language: Language) -> String {
                match message { $(AnyMessage::$Protocol(it) => linked!($module, $module::$Protocol).describe_message(it, language),)* }
            }

            fn proposed_value(&self, message: &AnyMessage) -> Option<Value> {
                match message { $(AnyMessage::$Protocol(it) => linked!($module, $module::$Protocol).proposed_value(it),)* }
            }

            fn timer_title(&self, timer: AnyTimer) -> Phrase {
                match timer { $(AnyTimer::$Protocol(it) => linked!($module, $module::$Protocol).timer_title(it),)* }
            }

            fn timer_title_at(&self, process: &AnyProcess, timer: AnyTimer) -> Phrase {
                match (process, timer) {
                    $((AnyProcess::$Protocol(it), AnyTimer::$Protocol(timer)) => linked!($module, $module::$Protocol).timer_title_at(&it.process, timer),)*
                    _ => self.timer_title(timer),
                }
            }

            fn is_timer_prominent(&self, timer: AnyTimer) -> bool {
                match timer { $(AnyTimer::$Protocol(it) => linked!($module, $module::$Protocol).is_timer_prominent(it),)* }
            }

            fn describe_input(&self, p: ProcessId, input: &AnyInput, language: Language) -> String {
                match input { $(AnyInput::$Protocol(it) => linked!($module, $module::$Protocol).describe_input(p, it, language),)* }
            }

            fn input_voice(&self, input: &AnyInput) -> bivalent_engine::run::Voice {
                match input { $(AnyInput::$Protocol(it) => linked!($module, $module::$Protocol).input_voice(it),)* }
            }

            fn choice_voice(&self) -> bivalent_engine::run::Voice {
                match self { $(Self::$Protocol => linked!($module, $module::$Protocol).choice_voice(),)* }
            }

            fn describe_choice(&self, p: ProcessId, option: u32, language: Language) -> String {
                match self { $(Self::$Protocol => linked!($module, $module::$Protocol).describe_choice(p, option, language),)* }
            }

            fn describe_output(&self, output: &AnyOutput, language: Language) -> Option<String> {
                match output { $(AnyOutput::$Protocol(it) => linked!($module, $module::$Protocol).describe_output(it, language),)* }
            }

            fn values(&self, output: &AnyOutput) -> (Option<Value>, Option<Value>) {
                match output { $(AnyOutput::$Protocol(it) => linked!($module, $module::$Protocol).values(it),)* }
            }

            fn value_names(&self) -> &'static [Phrase] {
                match self { $(Self::$Protocol => linked!($module, $module::$Protocol).value_names(),)* }
            }

            fn placeholder_names(&self, scenario: &bivalent_engine::run::Scenario) -> Option<Vec<String>> {
                match self { $(Self::$Protocol => linked!($module, $module::$Protocol).placeholder_names(scenario),)* }
            }

            fn script_entries(&self, process: &AnyProcess, language: Language) -> Vec<bivalent_engine::run::StateEntry> {
                match process { $(AnyProcess::$Protocol(it) => linked!($module, $module::$Protocol).script_entries(&it.process, language),)* }
            }

            fn final_value(&self, output: &AnyOutput) -> Option<Value> {
                match output { $(AnyOutput::$Protocol(it) => linked!($module, $module::$Protocol).final_value(it),)* }
            }

            fn timestamp(&self, output: &AnyOutput) -> Option<u64> {
                match output { $(AnyOutput::$Protocol(it) => linked!($module, $module::$Protocol).timestamp(it),)* }
            }

            fn replicated_log(&self, all: &dyn GlobalState<AnyProcess>, language: Language) -> Option<ReplicatedLogView> {
                match self { $(Self::$Protocol => linked!($module, $module::$Protocol).replicated_log(&TypedState(all), language),)* }
            }

            fn overlay(&self) -> Option<&'static dyn OverlayQueries<AnyProcess>> {
                match self {
                    // The constant guard keeps the adapters of the other protocols out of the program.
                    $(Self::$Protocol if $module::$Protocol.overlay().is_some() => {
                        Some(linked!($module, &ErasedOverlay($module::$Protocol)))
                    })*
                    _ => None,
                }
            }

            fn progress_summary(&self, all: &dyn GlobalState<AnyProcess>, chosen: Option<Value>, language: Language) -> Option<SummaryView> {
                match self { $(Self::$Protocol => linked!($module, $module::$Protocol).progress_summary(&TypedState(all), chosen, language),)* }
            }

            fn program(
                &self,
                settings: &ProtocolSettings,
                all: &dyn GlobalState<AnyProcess>,
                acted: Option<ProcessId>,
                language: Language,
            ) -> Option<ProgramView> {
                match self {
                    $(Self::$Protocol => linked!($module, $module::$Protocol).program(settings, &TypedState(all), acted, language),)*
                }
            }

            fn message_complexity(&self, all: &dyn GlobalState<AnyProcess>) -> Option<MessageComplexityView> {
                match self { $(Self::$Protocol => linked!($module, $module::$Protocol).message_complexity(&TypedState(all)),)* }
            }

            fn starts_request(&self, output: &AnyOutput) -> bool {
                match output { $(AnyOutput::$Protocol(it) => linked!($module, $module::$Protocol).starts_request(it),)* }
            }

            fn tolerated_faults(&self, all: &dyn GlobalState<AnyProcess>) -> Option<u32> {
                match self { $(Self::$Protocol => linked!($module, $module::$Protocol).tolerated_faults(&TypedState(all)),)* }
            }

            fn behaviour_title(&self, name: &str) -> Option<Phrase> {
                match self { $(Self::$Protocol => linked!($module, $module::$Protocol).behaviour_title(name),)* }
            }

            fn field_title(&self, name: &str) -> Option<Phrase> {
                match self { $(Self::$Protocol => linked!($module, $module::$Protocol).field_title(name),)* }
            }

            fn field_options(&self, name: &str) -> &'static [Phrase] {
                match self { $(Self::$Protocol => linked!($module, $module::$Protocol).field_options(name),)* }
            }

            fn warnings(&self, settings: &ProtocolSettings, n: u32, language: Language) -> Vec<String> {
                match self { $(Self::$Protocol => linked!($module, $module::$Protocol).warnings(settings, n, language),)* }
            }

            fn marks_correction(&self, output: &AnyOutput) -> bool {
                match output { $(AnyOutput::$Protocol(it) => linked!($module, $module::$Protocol).marks_correction(it),)* }
            }

            fn is_accepted_by_default(&self, message: &AnyMessage) -> bool {
                match message { $(AnyMessage::$Protocol(it) => linked!($module, $module::$Protocol).is_accepted_by_default(it),)* }
            }

            fn answered_request(&self, message: &AnyMessage) -> Option<Phrase> {
                match message { $(AnyMessage::$Protocol(it) => linked!($module, $module::$Protocol).answered_request(it),)* }
            }

            fn goal(&self, scenario: &Scenario, all: &dyn GlobalState<AnyProcess>) -> bivalent_engine::run::Goal {
                match self { $(Self::$Protocol => linked!($module, $module::$Protocol).goal(scenario, &TypedState(all)),)* }
            }

            fn goal_text(&self) -> &'static dyn bivalent_engine::run::GoalText {
                match self { $(Self::$Protocol => linked!($module, $module::$Protocol).goal_text(),)* }
            }

            fn explain_delivery(&self, before: &AnyProcess, step: &Step<'_, AnyProcess>, language: Language) -> Option<String> {
                match before { $(AnyProcess::$Protocol(it) => linked!($module, $module::$Protocol).explain_delivery(&it.process, &downcast_step(step), language),)* }
            }

            fn explain_blocking(&self, all: &dyn GlobalState<AnyProcess>, waiting: ProcessSet, language: Language) -> Option<String> {
                match self { $(Self::$Protocol => linked!($module, $module::$Protocol).explain_blocking(&TypedState(all), waiting, language),)* }
            }

            fn explain_stall(&self, all: &dyn GlobalState<AnyProcess>, language: Language) -> Option<String> {
                match self { $(Self::$Protocol => linked!($module, $module::$Protocol).explain_stall(&TypedState(all), language),)* }
            }

            fn explain_decision(&self, all: &dyn GlobalState<AnyProcess>, language: Language) -> Option<(ProcessId, String)> {
                match self { $(Self::$Protocol => linked!($module, $module::$Protocol).explain_decision(&TypedState(all), language),)* }
            }

            fn describe_votes(&self, all: &dyn GlobalState<AnyProcess>, locked: Option<Value>, language: Language) -> Option<(Clause, String)> {
                match self { $(Self::$Protocol => linked!($module, $module::$Protocol).describe_votes(&TypedState(all), locked, language),)* }
            }

            fn find_cause(&self, trace: LazyTrace<'_, AnyProcess>, language: Language) -> Option<Cause> {
                match self { $(Self::$Protocol => linked!($module, $module::$Protocol).find_cause(&|| downcast_trace(trace()), language),)* }
            }

            fn bugs_that_need_restarts(&self) -> &'static [&'static str] {
                match self { $(Self::$Protocol => linked!($module, $module::$Protocol).bugs_that_need_restarts(),)* }
            }

            fn is_lack_of_value(&self, reason: &AnyReason) -> bool {
                match reason { $(AnyReason::$Protocol(it) => linked!($module, $module::$Protocol).is_lack_of_value(it),)* }
            }

            fn describe_reason(&self, reason: &AnyReason, language: Language) -> String {
                match reason { $(AnyReason::$Protocol(it) => linked!($module, $module::$Protocol).describe_reason(it, language),)* }
            }
        }
    };
}

pub(crate) use define_any_protocol;
