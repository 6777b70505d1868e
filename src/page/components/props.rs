//! The properties that several components share.

use crate::state::{IdentityRc, PageState};
use bivalent_wire::RunView;
use yew::prelude::*;

/// The properties of a component that renders from the whole state.
#[derive(PartialEq, Properties)]
pub struct StateProps {
    pub state: PageState,
}

/// The properties of a component that depends only on the open run.
#[derive(PartialEq, Properties)]
pub struct ViewProps {
    pub view: IdentityRc<RunView>,
}

/// The properties of a list that belongs to an algorithm or marks it.
#[derive(PartialEq, Properties)]
pub struct ProtocolProps {
    pub protocol: AttrValue,
}
