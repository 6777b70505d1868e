//! The implementation of `Protocol` that all small overlays share.

use super::{Argument, Input, JOIN, JOIN_VIA, LEAVE, LOOKUP, Overlay, PeerProcess, ROUND, Setup};
use bivalent_engine::check::Monitor;
use bivalent_engine::run::{
    IdSpace, InputError, InputSpec, Protocol, ProtocolInfo, ProtocolSettings, Scenario,
    SettingError,
};
use bivalent_engine::run::{ScenarioSpec, Standing};
use bivalent_engine::sim::ProcessId;
use std::marker::PhantomData;

/// The protocol whose processes are the peers `P`.
#[derive(Clone, Debug)]
pub struct OverlayProtocol<P>(PhantomData<fn() -> P>);

impl<P: Overlay> OverlayProtocol<P> {
    pub const NEW: Self = Self(PhantomData);

    fn space(n: u32, settings: &ProtocolSettings) -> IdSpace {
        let mut space = IdSpace::ring(n, settings, P::radix(settings));
        space.is_tree = P::IS_TREE;
        space
    }
}

impl<P: Overlay> Protocol for OverlayProtocol<P> {
    type Process = PeerProcess<P>;

    const SCENARIOS: &'static [ScenarioSpec] = P::SCENARIOS;

    fn info(&self) -> &ProtocolInfo {
        P::ABOUT
    }

    fn process(&self, p: ProcessId, n: u32, settings: &ProtocolSettings) -> PeerProcess<P> {
        PeerProcess::new(p.0, Setup::new(Self::space(n, settings), settings))
    }

    fn inputs(&self, settings: &ProtocolSettings) -> &'static [InputSpec] {
        P::inputs(settings)
    }

    fn settle(&self, scenario: &mut Scenario, given: &[&str]) -> Result<(), SettingError> {
        P::settle(scenario, given)
    }

    fn id_space(&self, n: u32, settings: &ProtocolSettings) -> Option<IdSpace> {
        Some(Self::space(n, settings))
    }

    fn standing(&self, process: &PeerProcess<P>, _: ProcessId, _: u32) -> Standing {
        let member = process.peer().filter(|peer| peer.is_member());
        Standing { role: member.and_then(|it| it.role(process.context())), ..Standing::default() }
    }

    fn monitors(&self, settings: &ProtocolSettings) -> Vec<Box<dyn Monitor<PeerProcess<P>>>> {
        P::monitors(settings)
    }

    fn parse_input(&self, text: &str) -> Result<Input<P::Task>, InputError> {
        if let Some((verb, key)) = InputSpec::parse_key(P::ABOUT.inputs, text)? {
            return Ok(match verb == LOOKUP.name {
                true => Input::Lookup(key),
                false => Input::Command(verb, Argument::Key(key)),
            });
        }
        let (verb, number) = InputSpec::parse(P::ABOUT.inputs, text)?;
        let common = [
            (JOIN, Input::Join(None)),
            (JOIN_VIA, Input::Join(Some(number))),
            (LEAVE, Input::Leave),
            (ROUND, Input::Upkeep),
        ];
        let tasks = P::TASKS.iter().map(|(task, spec)| (*spec, Input::Task(*task)));
        let found = common.into_iter().chain(tasks).find(|(spec, _)| spec.name == verb);
        Ok(found.map_or(Input::Command(verb, Argument::Number(number)), |(_, input)| input))
    }

    fn default_scenario(&self) -> Scenario {
        // Without `n`, a link opens the large overlay.
        let scenario = Scenario::new(P::ABOUT.name, P::ABOUT.parameters);
        Scenario { processes: P::NODES, pinned: vec!["n"], ..scenario }
    }
}
