//! Hooks that observe element sizes, visibility and media queries.

use super::media;
use super::theme::Theme;
use bivalent_draw::Size;
use bivalent_wire::ColourTheme;
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::{JsCast, closure::Closure};
use web_sys::{Element, IntersectionObserver, IntersectionObserverEntry, ResizeObserver};
use yew::prelude::*;

/// A `ResizeObserver` that disconnects when dropped.
struct SizeObserver {
    observer: ResizeObserver,
    // The browser calls this for as long as it observes.
    _changed: Closure<dyn Fn()>,
}

impl Drop for SizeObserver {
    fn drop(&mut self) {
        self.observer.disconnect();
    }
}

fn observe_size(element: Element, notify: impl Fn(Size) + 'static) -> Option<SizeObserver> {
    let observed = element.clone();
    let changed = Closure::<dyn Fn()>::new(move || {
        notify(Size::new(f64::from(observed.client_width()), f64::from(observed.client_height())));
    });
    let observer = ResizeObserver::new(changed.as_ref().unchecked_ref()).ok()?;
    observer.observe(&element);
    Some(SizeObserver { observer, _changed: changed })
}

/// Returns the width and height of an element in CSS pixels, or zeros until they are known.
#[hook]
pub fn use_element_size(node: &NodeRef) -> Size {
    let size = use_state_eq(|| Size::ZERO);
    let notify = size.setter();
    use_effect_with(node.clone(), move |node| {
        let watching = node
            .cast::<Element>()
            .and_then(|element| observe_size(element, move |size| notify.set(size)));
        move || drop(watching)
    });
    *size
}

/// Defers a callback until the browser has finished layout. Reading sizes is cheap then, whereas
/// reading them during an update forces a second layout.
#[derive(Clone, Default)]
pub struct AfterLayout {
    callback: Rc<RefCell<Option<LayoutCallback>>>,
    observer: Rc<RefCell<Option<SizeObserver>>>,
}

type LayoutCallback = Box<dyn FnOnce()>;

impl AfterLayout {
    /// Calls `callback` after layout and before the next paint. It replaces a callback that is
    /// still pending.
    pub fn schedule(&self, element: &Element, callback: impl FnOnce() + 'static) {
        *self.callback.borrow_mut() = Some(Box::new(callback));
        let mut watch = self.observer.borrow_mut();
        if let Some(watch) = &*watch {
            // An observer reports a newly observed element even if its size has not changed.
            watch.observer.unobserve(element);
            watch.observer.observe(element);
            return;
        }
        let callback = self.callback.clone();
        *watch = self::observe_size(element.clone(), move |_| {
            let callback = callback.take();
            callback.into_iter().for_each(|callback| callback());
        });
    }
}

/// Returns the component's [`AfterLayout`] handle.
#[hook]
pub fn use_after_layout() -> AfterLayout {
    (*use_memo((), |()| AfterLayout::default())).clone()
}

/// Returns true while an element is in the viewport.
#[hook]
pub fn use_in_view(node: &NodeRef) -> bool {
    let in_view = use_state_eq(|| false);
    let notify = in_view.setter();
    use_effect_with(node.clone(), move |node| {
        let changed = Closure::<dyn Fn(js_sys::Array)>::new(move |entries: js_sys::Array| {
            let last = entries.pop().dyn_into::<IntersectionObserverEntry>();
            notify.set(last.is_ok_and(|entry| entry.is_intersecting()));
        });
        let observer = IntersectionObserver::new(changed.as_ref().unchecked_ref()).ok();
        if let (Some(observer), Some(element)) = (&observer, node.cast::<Element>()) {
            observer.observe(&element);
        }
        move || {
            observer.inspect(IntersectionObserver::disconnect);
            // The browser calls this for as long as it observes.
            drop(changed);
        }
    });
    *in_view
}

/// Returns true while a media query matches.
#[hook]
fn use_media(query: &'static str) -> bool {
    let matches = use_state_eq(|| media::matches_media(query));
    let notify = matches.setter();
    use_effect_with(query, move |&query| {
        let update = move || notify.set(media::matches_media(query));
        // The result may have changed since the component was rendered.
        update();

        let changed = Closure::<dyn Fn()>::new(update);
        let list = media::media_query_list(query);
        if let Some(list) = &list {
            list.set_onchange(Some(changed.as_ref().unchecked_ref()));
        }
        move || {
            list.inspect(|list| list.set_onchange(None));
            // The browser calls this for as long as it is set.
            drop(changed);
        }
    });
    *matches
}

/// Returns true while the narrow (phone) layout applies.
#[hook]
pub fn use_is_narrow_layout() -> bool {
    use_media(media::NARROW_LAYOUT_MEDIA_QUERY)
}

/// Returns true while the narrow layout has room for two pictures, one above the other.
#[hook]
pub fn use_is_upright_tablet() -> bool {
    use_media("(min-width: 33em) and (max-width: 56.1875em) and (min-height: 56em)")
}

/// Returns true while the header has room for its tabs. `www/style/header.css` has the same width.
#[hook]
pub fn use_has_room_for_tabs() -> bool {
    use_media("(min-width: 44em)")
}

/// Resolves a theme to light or dark, following the system setting for `Theme::System`.
#[hook]
pub fn use_resolved_theme(theme: Theme) -> ColourTheme {
    let prefers_dark = use_media(media::DARK_THEME_MEDIA_QUERY);
    match theme {
        Theme::Dark => ColourTheme::Dark,
        Theme::System if prefers_dark => ColourTheme::Dark,
        _ => ColourTheme::Light,
    }
}
