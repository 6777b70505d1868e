//! Macros that generate the type-erased enums and `AnyProcess`, which forwards every event to the
//! wrapped process.

/// Stores a small type directly in the enum. Types over 40 bytes go behind an `Arc`, because an
/// enum is as large as its largest variant.
pub type Inline<T> = T;

/// The panic message for values of different protocols in one run, which cannot happen.
pub const PROTOCOL_MISMATCH: &str = "a run has one protocol";

/// Defines an enum with one variant per protocol for the associated type `$Part`. `Hash` is written
/// by hand, because a derived one would add the discriminant to every digest.
macro_rules! erased_enum {
    ($Any:ident, $Part:ident, $Keep:ident; $($module:ident::$Protocol:ident,)*) => {
        erased_enum!($Any, $Part; $($module::$Protocol $Keep,)*);
    };
    ($Any:ident, $Part:ident; $($module:ident::$Protocol:ident $Keep:ident,)*) => {
        #[derive(Clone, PartialEq, Eq)]
        pub enum $Any {
            $($Protocol($Keep<<<$module::$Protocol as Protocol>::Process as Process>::$Part>),)*
        }

        impl Hash for $Any {
            fn hash<H: Hasher>(&self, hasher: &mut H) {
                match self { $(Self::$Protocol(it) => linked!($module, it).hash(hasher),)* }
            }
        }

        impl fmt::Debug for $Any {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                match self { $(Self::$Protocol(it) => linked!($module, it).fmt(f),)* }
            }
        }
    };
}

macro_rules! define_any_process {
    ($($module:ident::$Protocol:ident $Message:ident $Stable:ident,)*) => {
        erased_enum! { AnyMessage, Message; $($module::$Protocol $Message,)* }
        erased_enum! { AnyStable, Stable; $($module::$Protocol $Stable,)* }
        erased_enum! { AnyTimer, Timer, Inline; $($module::$Protocol,)* }
        erased_enum! { AnyInput, Input, Inline; $($module::$Protocol,)* }
        erased_enum! { AnyOutput, Output, Inline; $($module::$Protocol,)* }
        erased_enum! { AnyReason, Reason, Inline; $($module::$Protocol,)* }

        impl Copy for AnyTimer {}

        impl PartialOrd for AnyTimer {
            fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
                Some(self.cmp(other))
            }
        }

        impl Ord for AnyTimer {
            fn cmp(&self, other: &Self) -> Ordering {
                match (self, other) {
                    $((Self::$Protocol(a), Self::$Protocol(b)) => linked!($module, a).cmp(b),)*
                    _ => unreachable!("{PROTOCOL_MISMATCH}"),
                }
            }
        }

        impl Default for AnyStable {
            fn default() -> Self {
                unreachable!("which disk is empty depends on the protocol: `Process::blank` knows it")
            }
        }

        /// A process of any protocol.
        #[derive(PartialEq, Eq)]
        pub enum AnyProcess {
            $($Protocol(Box<BufferedProcess<<$module::$Protocol as Protocol>::Process>>),)*
        }

        impl Clone for AnyProcess {
            fn clone(&self) -> Self {
                match self { $(Self::$Protocol(it) => Self::$Protocol(linked!($module, it).clone()),)* }
            }
        }

        impl Hash for AnyProcess {
            fn hash<H: Hasher>(&self, hasher: &mut H) {
                match self { $(Self::$Protocol(it) => linked!($module, it).process.hash(hasher),)* }
            }
        }

        impl fmt::Debug for AnyProcess {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                match self { $(Self::$Protocol(it) => linked!($module, it).process.fmt(f),)* }
            }
        }

        $(
            impl Downcast<<$module::$Protocol as Protocol>::Process> for AnyProcess {
                fn process(it: &AnyProcess) -> &<$module::$Protocol as Protocol>::Process {
                    match it { AnyProcess::$Protocol(it) => &it.process, _ => unreachable!("{PROTOCOL_MISMATCH}") }
                }
                fn stable(it: &AnyStable) -> &<<$module::$Protocol as Protocol>::Process as Process>::Stable {
                    match it { AnyStable::$Protocol(it) => it, _ => unreachable!("{PROTOCOL_MISMATCH}") }
                }
                fn message(it: &AnyMessage) -> &<<$module::$Protocol as Protocol>::Process as Process>::Message {
                    match it { AnyMessage::$Protocol(it) => it, _ => unreachable!("{PROTOCOL_MISMATCH}") }
                }
                fn output(it: &AnyOutput) -> &<<$module::$Protocol as Protocol>::Process as Process>::Output {
                    match it { AnyOutput::$Protocol(it) => it, _ => unreachable!("{PROTOCOL_MISMATCH}") }
                }
                fn input(it: &AnyInput) -> &<<$module::$Protocol as Protocol>::Process as Process>::Input {
                    match it { AnyInput::$Protocol(it) => it, _ => unreachable!("{PROTOCOL_MISMATCH}") }
                }
                fn timer(it: AnyTimer) -> <<$module::$Protocol as Protocol>::Process as Process>::Timer {
                    match it { AnyTimer::$Protocol(it) => it, _ => unreachable!("{PROTOCOL_MISMATCH}") }
                }
                fn erase_timer(it: <<$module::$Protocol as Protocol>::Process as Process>::Timer) -> AnyTimer {
                    AnyTimer::$Protocol(it)
                }
            }

            impl BufferedProcess<<$module::$Protocol as Protocol>::Process> {
                /// Runs an event handler of the process and converts its effects to type-erased
                /// ones.
                fn react(
                    &mut self,
                    fx: &mut Effects<AnyProcess>,
                    stimulus: impl FnOnce(
                        &mut <$module::$Protocol as Protocol>::Process,
                        &mut Effects<<$module::$Protocol as Protocol>::Process>,
                    ),
                ) {
                    stimulus(linked!($module, &mut self.process), &mut self.effects);
                    fx.append_mapped(&mut self.effects, |effect| match effect {
                        Effect::Send { to, message, forged } => {
                            Effect::Send { to, message: AnyMessage::$Protocol(message.into()), forged }
                        }
                        Effect::SetTimer { timer, from, to } => {
                            Effect::SetTimer { timer: AnyTimer::$Protocol(timer), from, to }
                        }
                        Effect::CancelTimer(timer) => Effect::CancelTimer(AnyTimer::$Protocol(timer)),
                        Effect::Persist(stable) => Effect::Persist(AnyStable::$Protocol(stable.into())),
                        Effect::Output(output) => Effect::Output(AnyOutput::$Protocol(output)),
                        Effect::Choose(options) => Effect::Choose(options),
                        Effect::Ignored(reason) => Effect::Ignored(AnyReason::$Protocol(reason)),
                        Effect::Rejected(reason) => Effect::Rejected(AnyReason::$Protocol(reason)),
                    });
                }
            }
        )*

        impl Process for AnyProcess {
            type Message = AnyMessage;
            type Timer = AnyTimer;
            type Stable = AnyStable;
            type Input = AnyInput;
            type Output = AnyOutput;
            type Reason = AnyReason;

            fn start(&mut self, cx: Context, fx: &mut Effects<Self>) {
                match self { $(Self::$Protocol(it) => it.react(fx, |it, fx| it.start(cx, fx)),)* }
            }

            fn receive(&mut self, cx: Context, from: ProcessId, message: &AnyMessage, fx: &mut Effects<Self>) {
                match (self, message) {
                    $((Self::$Protocol(it), AnyMessage::$Protocol(message)) => {
                        it.react(fx, |it, fx| it.receive(cx, from, message, fx));
                    })*
                    _ => unreachable!("{PROTOCOL_MISMATCH}"),
                }
            }

            fn timer(&mut self, cx: Context, timer: AnyTimer, fx: &mut Effects<Self>) {
                match (self, timer) {
                    $((Self::$Protocol(it), AnyTimer::$Protocol(timer)) => {
                        it.react(fx, |it, fx| it.timer(cx, timer, fx));
                    })*
                    _ => unreachable!("{PROTOCOL_MISMATCH}"),
                }
            }

            fn digest_message(message: &AnyMessage, digest: &mut bivalent_engine::sim::Digest) {
                match message {
                    $(AnyMessage::$Protocol(it) => <$module::$Protocol as Protocol>::Process::digest_message(linked!($module, it), digest),)*
                }
            }

            fn digest_output(output: &AnyOutput, digest: &mut bivalent_engine::sim::Digest) {
                match output {
                    $(AnyOutput::$Protocol(it) => <$module::$Protocol as Protocol>::Process::digest_output(linked!($module, it), digest),)*
                }
            }

            fn is_routine_timer(timer: AnyTimer) -> bool {
                match timer {
                    $(AnyTimer::$Protocol(it) => <$module::$Protocol as Protocol>::Process::is_routine_timer(it),)*
                }
            }

            fn keeps_number(&self, timer: AnyTimer) -> bool {
                match (self, timer) {
                    $((Self::$Protocol(it), AnyTimer::$Protocol(timer)) => linked!($module, it).process.keeps_number(timer),)*
                    _ => unreachable!("{PROTOCOL_MISMATCH}"),
                }
            }

            fn needs_timeout(&self, timer: AnyTimer) -> bool {
                match (self, timer) {
                    $((Self::$Protocol(it), AnyTimer::$Protocol(timer)) => linked!($module, it).process.needs_timeout(timer),)*
                    _ => unreachable!("{PROTOCOL_MISMATCH}"),
                }
            }

            fn system_model(&self) -> bivalent_engine::sim::SystemModel {
                match self { $(Self::$Protocol(it) => linked!($module, it).process.system_model(),)* }
            }

            fn timer_role(&self, timer: AnyTimer) -> bivalent_engine::sim::TimerRole {
                match (self, timer) {
                    $((Self::$Protocol(it), AnyTimer::$Protocol(timer)) => linked!($module, it).process.timer_role(timer),)*
                    _ => unreachable!("{PROTOCOL_MISMATCH}"),
                }
            }

            fn search_requests(&self) -> Vec<bivalent_engine::sim::SearchRequest> {
                match self { $(Self::$Protocol(it) => linked!($module, it).process.search_requests(),)* }
            }

            fn parse_message(&self, text: &str) -> Option<AnyMessage> {
                match self {
                    $(Self::$Protocol(it) => Some(AnyMessage::$Protocol(linked!($module, it).process.parse_message(text)?.into())),)*
                }
            }

            fn invented_messages(&self) -> Vec<String> {
                match self { $(Self::$Protocol(it) => linked!($module, it).process.invented_messages(),)* }
            }

            fn may_crash(&self) -> bool {
                match self { $(Self::$Protocol(it) => linked!($module, it).process.may_crash(),)* }
            }

            fn size(&self) -> bivalent_engine::sim::StateSize {
                match self { $(Self::$Protocol(it) => linked!($module, it).process.size(),)* }
            }

            fn is_client(&self) -> bool {
                match self { $(Self::$Protocol(it) => linked!($module, it).process.is_client(),)* }
            }

            fn last_handler(&self) -> Option<u32> {
                match self { $(Self::$Protocol(it) => linked!($module, it).process.last_handler(),)* }
            }

            fn input(&mut self, cx: Context, input: &AnyInput, fx: &mut Effects<Self>) {
                match (self, input) {
                    $((Self::$Protocol(it), AnyInput::$Protocol(input)) => {
                        it.react(fx, |it, fx| it.input(cx, input, fx));
                    })*
                    _ => unreachable!("{PROTOCOL_MISMATCH}"),
                }
            }

            fn chosen(&mut self, cx: Context, option: u32, fx: &mut Effects<Self>) {
                match self { $(Self::$Protocol(it) => it.react(fx, |it, fx| it.chosen(cx, option, fx)),)* }
            }

            fn interrupted(&mut self, after: &Self) {
                match (self, after) {
                    $((Self::$Protocol(it), Self::$Protocol(after)) => linked!($module, it).process.interrupted(&after.process),)*
                    _ => unreachable!("{PROTOCOL_MISMATCH}"),
                }
            }

            fn keep_progress(&mut self, after: &Self, lasting: usize) {
                match (self, after) {
                    $((Self::$Protocol(it), Self::$Protocol(after)) => linked!($module, it).process.keep_progress(&after.process, lasting),)*
                    _ => unreachable!("{PROTOCOL_MISMATCH}"),
                }
            }

            fn has_progress_after(&self, lasting: usize) -> bool {
                match self { $(Self::$Protocol(it) => linked!($module, it).process.has_progress_after(lasting),)* }
            }

            fn positions_changed(&mut self, positions: &[bivalent_engine::sim::CanvasPosition]) {
                match self { $(Self::$Protocol(it) => linked!($module, it).process.positions_changed(positions),)* }
            }

            fn rebooted(&self) -> Self {
                match self { $(Self::$Protocol(it) => Self::$Protocol(Box::new(linked!($module, it).process.rebooted().into())),)* }
            }

            fn empty_storage(&self) -> AnyStable {
                match self { $(Self::$Protocol(it) => AnyStable::$Protocol(linked!($module, it).process.empty_storage().into()),)* }
            }

            fn recover(&mut self, cx: Context, stable: &AnyStable, fx: &mut Effects<Self>) {
                match (self, stable) {
                    $((Self::$Protocol(it), AnyStable::$Protocol(stable)) => {
                        it.react(fx, |it, fx| it.recover(cx, stable, fx));
                    })*
                    _ => unreachable!("{PROTOCOL_MISMATCH}"),
                }
            }

            fn behaviours(&self) -> &'static [&'static str] {
                match self { $(Self::$Protocol(it) => linked!($module, it).process.behaviours(),)* }
            }

            fn supports_behaviour(&self, behaviour: u8) -> bool {
                match self { $(Self::$Protocol(it) => linked!($module, it).process.supports_behaviour(behaviour),)* }
            }

            fn set_behaviour(&mut self, cx: Context, behaviour: Option<u8>, accomplices: ProcessSet, fx: &mut Effects<Self>) {
                match self {
                    $(Self::$Protocol(it) => it.react(fx, |it, fx| it.set_behaviour(cx, behaviour, accomplices, fx)),)*
                }
            }

            fn forgeable_fields(sender: ProcessId, message: &AnyMessage) -> Vec<MessageField> {
                match message {
                    $(AnyMessage::$Protocol(it) => {
                        <$module::$Protocol as Protocol>::Process::forgeable_fields(sender, linked!($module, it))
                    })*
                }
            }

            fn forge(&self, cx: Context, message: &AnyMessage, field: &str, value: u32) -> Result<AnyMessage, ForgeError> {
                match (self, message) {
                    $((Self::$Protocol(it), AnyMessage::$Protocol(message)) => {
                        let forged = linked!($module, it).process.forge(cx, message, field, value)?;
                        Ok(AnyMessage::$Protocol(forged.into()))
                    })*
                    _ => unreachable!("{PROTOCOL_MISMATCH}"),
                }
            }
        }
    };
}

pub(crate) use {define_any_process, erased_enum};
