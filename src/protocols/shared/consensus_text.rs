//! The part of `ProtocolText` that is the same for protocols whose output is `ConsensusEvent`.

/// Implements `describe_output` and `values` by delegating to the event.
macro_rules! consensus_output_text {
    () => {
        fn describe_output(
            &self,
            event: &bivalent_engine::check::ConsensusEvent,
            language: Language,
        ) -> Option<String> {
            Some(event.describe(language))
        }

        fn values(
            &self,
            event: &bivalent_engine::check::ConsensusEvent,
        ) -> (Option<Value>, Option<Value>) {
            event.values()
        }
    };
}
pub(crate) use consensus_output_text;
