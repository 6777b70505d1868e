//! Widgets that several views share.

mod action_row;
mod button;
mod code;
mod copy_field;
pub mod data_flow;
mod dialog;
mod divider;
mod drawing;
mod entry;
mod fields;
pub mod fitted;
mod fold;
mod handlers;
mod home;
pub mod icons;
mod kept;
mod link_field;
mod mark;
mod markup;
mod more_views;
mod moves;
mod panes;
mod popover;
mod props;
mod quiz;
mod request;
pub mod routing;
pub mod sentence;
mod stop;
mod strip;
mod tabs;
mod ticks;
mod transport;

pub use action_row::{ACTIONS, action_button, action_row, bug_buttons};
pub use button::{
    IconButton, choice_chip, command_button, icon_button, name_chip, plain_button, session_button,
    sheet_head, step_tool, text_button, toggle_button, toggle_chip,
};
pub use code::{error_text, with_code};
pub use copy_field::{CopyField, use_copy_field};
pub use dialog::Dialog;
pub use drawing::{Drawing, format_tenths, render_svg_element};
pub use entry::{
    event_value, field_value, name_option, on_form_submit, on_number, on_submit, on_text,
    select_option, set_field_value, use_field_value,
};
pub use fields::state_fields;
pub use fold::Collapsible;
pub use handlers::{
    Controller, arrow_direction, attribute_at, number_at, on_escape, on_set, position_in,
    state_setter, use_following_state,
};
pub use home::home_link;
pub use kept::use_kept_state;
pub use link_field::{LinkField, system_share_button};
pub use mark::{ValueBadge, optional_badge};
pub use markup::{
    alert_line, column_heading, hidden_span, inline_field, labelled_field, plain_list, quiet_line,
    quiet_span, subheading, table_row,
};
pub use more_views::MoreViews;
pub use moves::{labelled, named_buttons, outcome_button, outcome_sentence};
pub use panes::{PaneView, Panes};
pub use popover::Popover;
pub use props::{ProtocolProps, StateProps, ViewProps};
pub use quiz::{
    answer_choices, correction, done_label, render_goal, render_success_status,
    use_condition_results,
};
pub use request::{use_answer, use_drawing};
pub use stop::stop_class;
pub use strip::verdict_strip;
pub use tabs::Tabs;
pub use ticks::{CheckedProcesses, process_checkbox};
pub use transport::{play_button, speed_select, timeline_slider_to};
