//! The macro that generates `AnyProtocol`, which forwards every call to the selected protocol.

macro_rules! words {
    ($($module:ident::$Protocol:ident,)*) => {
        /// One of the protocols of the playground.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum AnyProtocol { $($Protocol,)* }

        impl AnyProtocol {
            /// All protocols, in the gallery's order.
            pub const ALL: &[Self] = &[$(Self::$Protocol,)*];
        }

        impl Protocol for AnyProtocol {
            type Process = AnyProcess;

            fn about(&self) -> &About {
                match self { $(Self::$Protocol => &$module::ABOUT,)* }
            }

            fn process(&self, p: ProcessId, n: u32, settings: &Settings) -> AnyProcess {
                match self {
                    $(Self::$Protocol => {
                        AnyProcess::$Protocol(Box::new($module::$Protocol.process(p, n, settings).into()))
                    })*
                }
            }

            fn inputs(&self, settings: &Settings) -> &'static [InputForm] {
                match self { $(Self::$Protocol => $module::$Protocol.inputs(settings),)* }
            }

            fn companions(
                &self,
                parameter: &str,
                value: &str,
            ) -> &'static [(&'static str, &'static str)] {
                match self { $(Self::$Protocol => $module::$Protocol.companions(parameter, value),)* }
            }

            fn clocks(&self, n: u32, settings: &Settings) -> BTreeMap<ProcessId, LocalClock> {
                match self { $(Self::$Protocol => $module::$Protocol.clocks(n, settings),)* }
            }

            fn logical_clock(&self, process: &AnyProcess) -> Option<u64> {
                match process { $(AnyProcess::$Protocol(it) => $module::$Protocol.logical_clock(&it.process),)* }
            }

            fn sends(&self, from: ProcessId, to: ProcessId, n: u32) -> bool {
                match self { $(Self::$Protocol => $module::$Protocol.sends(from, to, n),)* }
            }

            fn kinds(&self, settings: &Settings) -> &'static [(&'static str, Phrase)] {
                match self { $(Self::$Protocol => $module::$Protocol.kinds(settings),)* }
            }

            fn monitors(&self, settings: &Settings) -> Vec<Box<dyn Monitor<AnyProcess>>> {
                match self {
                    $(Self::$Protocol => {
                        let all = $module::$Protocol.monitors(settings).into_iter();
                        all.map(|one| Box::new(Lent(one)) as Box<dyn Monitor<AnyProcess>>).collect()
                    })*
                }
            }

            fn parse_input(&self, text: &str) -> Result<AnyInput, BadInput> {
                match self { $(Self::$Protocol => $module::$Protocol.parse_input(text).map(AnyInput::$Protocol),)* }
            }

            fn scenarios(&self) -> Vec<BuiltIn> {
                match self { $(Self::$Protocol => $module::$Protocol.scenarios(),)* }
            }

            fn plain(&self) -> Scenario {
                match self { $(Self::$Protocol => $module::$Protocol.plain(),)* }
            }
        }

        impl Words for AnyProtocol {
            fn portrait(&self, process: &AnyProcess, stable: &AnyStable, n: u32, language: Language) -> Portrait {
                match (process, stable) {
                    $((AnyProcess::$Protocol(it), AnyStable::$Protocol(stable)) => {
                        $module::$Protocol.portrait(&it.process, stable, n, language)
                    })*
                    _ => unreachable!("{OTHER}"),
                }
            }

            fn kind_of(&self, message: &AnyMessage) -> usize {
                match message { $(AnyMessage::$Protocol(it) => $module::$Protocol.kind_of(it),)* }
            }

            fn kind(&self, message: &AnyMessage) -> (&'static str, Phrase) {
                match message { $(AnyMessage::$Protocol(it) => $module::$Protocol.kind(it),)* }
            }

            fn message(&self, message: &AnyMessage, language: Language) -> String {
                match message { $(AnyMessage::$Protocol(it) => $module::$Protocol.message(it, language),)* }
            }

            fn mark(&self, message: &AnyMessage) -> Option<Value> {
                match message { $(AnyMessage::$Protocol(it) => $module::$Protocol.mark(it),)* }
            }

            fn timer(&self, timer: AnyTimer) -> Phrase {
                match timer { $(AnyTimer::$Protocol(it) => $module::$Protocol.timer(it),)* }
            }

            fn input(&self, p: ProcessId, input: &AnyInput, language: Language) -> String {
                match input { $(AnyInput::$Protocol(it) => $module::$Protocol.input(p, it, language),)* }
            }

            fn choice(&self, p: ProcessId, option: u32, language: Language) -> String {
                match self { $(Self::$Protocol => $module::$Protocol.choice(p, option, language),)* }
            }

            fn output(&self, p: ProcessId, output: &AnyOutput, language: Language) -> Option<String> {
                match output { $(AnyOutput::$Protocol(it) => $module::$Protocol.output(p, it, language),)* }
            }

            fn values(&self, output: &AnyOutput) -> (Option<Value>, Option<Value>) {
                match output { $(AnyOutput::$Protocol(it) => $module::$Protocol.values(it),)* }
            }

            fn value_names(&self) -> &'static [Phrase] {
                match self { $(Self::$Protocol => $module::$Protocol.value_names(),)* }
            }

            fn settles(&self, output: &AnyOutput) -> Option<Value> {
                match output { $(AnyOutput::$Protocol(it) => $module::$Protocol.settles(it),)* }
            }

            fn timestamp(&self, output: &AnyOutput) -> Option<u64> {
                match output { $(AnyOutput::$Protocol(it) => $module::$Protocol.timestamp(it),)* }
            }

            fn ledger(&self, all: &dyn GlobalState<AnyProcess>, language: Language) -> Option<LedgerView> {
                match self { $(Self::$Protocol => $module::$Protocol.ledger(&Through(all), language),)* }
            }

            fn account(&self, all: &dyn GlobalState<AnyProcess>, language: Language) -> Option<AccountView> {
                match self { $(Self::$Protocol => $module::$Protocol.account(&Through(all), language),)* }
            }

            fn program(
                &self,
                settings: &Settings,
                all: &dyn GlobalState<AnyProcess>,
                acted: Option<ProcessId>,
                language: Language,
            ) -> Option<ProgramView> {
                match self {
                    $(Self::$Protocol => $module::$Protocol.program(settings, &Through(all), acted, language),)*
                }
            }

            fn tariff(&self, all: &dyn GlobalState<AnyProcess>) -> Option<Tariff> {
                match self { $(Self::$Protocol => $module::$Protocol.tariff(&Through(all)),)* }
            }

            fn begins(&self, output: &AnyOutput) -> bool {
                match output { $(AnyOutput::$Protocol(it) => $module::$Protocol.begins(it),)* }
            }

            fn tolerated(&self, all: &dyn GlobalState<AnyProcess>) -> Option<u32> {
                match self { $(Self::$Protocol => $module::$Protocol.tolerated(&Through(all)),)* }
            }

            fn conduct(&self, name: &str) -> Option<Phrase> {
                match self { $(Self::$Protocol => $module::$Protocol.conduct(name),)* }
            }

            fn field(&self, name: &str) -> Option<Phrase> {
                match self { $(Self::$Protocol => $module::$Protocol.field(name),)* }
            }

            fn field_options(&self, name: &str) -> &'static [Phrase] {
                match self { $(Self::$Protocol => $module::$Protocol.field_options(name),)* }
            }

            fn warnings(&self, settings: &Settings, n: u32, language: Language) -> Vec<String> {
                match self { $(Self::$Protocol => $module::$Protocol.warnings(settings, n, language),)* }
            }

            fn marks_correction(&self, output: &AnyOutput) -> bool {
                match output { $(AnyOutput::$Protocol(it) => $module::$Protocol.marks_correction(it),)* }
            }

            fn reason(&self, reason: &AnyReason, language: Language) -> String {
                match reason { $(AnyReason::$Protocol(it) => $module::$Protocol.reason(it, language),)* }
            }
        }
    };
}

pub(crate) use words;
