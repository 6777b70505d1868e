//! Edits the figure of the open document with a live preview, and offers its code and files.

use super::content::ShareTarget;
use super::extent::{at, use_extent};
use super::snippet::{EmbedAttributes, Snippet};
use crate::components::CopyField;
use crate::context::use_page_context;
use crate::platform::{browser, files};
use crate::texts;
use bivalent_wire::figure::{
    CaptionPause, Figure, FigureFiles, MAX_CAPTION_CHARS, MAX_ENTRIES, MAX_NAME_CHARS, MAX_STEP,
};
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{Answer, ColourTheme, Command, ExportedFile, phrase, say};
use std::cell::Cell;
use std::rc::Rc;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

/// The time for which the form must be unchanged before the figure is recorded, in milliseconds.
const DEBOUNCE_MS: i32 = 80;

const PREVIEW_STEP: Phrase = phrase!("Step to preview", "预览的步数");
const RECORDING: Phrase = phrase!("Drawing the figure", "正在绘制插图");
const VIEW: Phrase = phrase!("View", "视图");
const FROM: Phrase = phrase!("First step", "起始步");
const TO: Phrase = phrase!("Last step", "结束步");
const POSTER: Phrase = phrase!("Poster step", "封面步");
const NAMES: Phrase = phrase!(
    "Names, separated by commas (12 characters each)",
    "名字，用逗号分隔（每个最多 12 个字符）"
);
const PAUSE: Phrase = phrase!("Pause at captions", "遇到说明文字时暂停");
const LOOP: Phrase = phrase!("Loop", "循环播放");
const AUTOPLAY: Phrase = phrase!("Play automatically", "自动播放");
const READONLY: Phrase = phrase!("Read-only", "只读");
const PROPERTIES: Phrase = phrase!("Properties to show", "显示的性质");
const WIDTH: Phrase = phrase!("Width", "宽度");
const THEME: Phrase = phrase!("Colours", "配色");
const LANGUAGE: Phrase = phrase!("Language", "语言");
const CONTROLS: Phrase = phrase!("Controls", "控件");
const FORM: Phrase = phrase!("Publish as", "发布方式");
const SCRIPT: Phrase = phrase!("Add this line once per page", "每个页面添加一次这一行");
const COPY_SCRIPT: Phrase = phrase!("Copy the line", "复制这一行");
const CODE: Phrase = phrase!("Embed code", "嵌入代码");
const COPY: Phrase = phrase!("Copy the code", "复制代码");
const SAVE_PICTURE: Phrase = phrase!("Download the picture", "下载图片");
const SAVE_PLAYER: Phrase = phrase!("Download the player", "下载播放器");

/// A choice of a `<select>`: its value and its label.
type Choice = (&'static str, Phrase);

const PAUSES: [(CaptionPause, Phrase); 5] = [
    (CaptionPause::Reading, phrase!("long enough to read", "按阅读所需时间")),
    (CaptionPause::Seconds(0), phrase!("no pause", "不暂停")),
    (CaptionPause::Seconds(2), phrase!("2 seconds", "2 秒")),
    (CaptionPause::Seconds(5), phrase!("5 seconds", "5 秒")),
    (CaptionPause::Wait, phrase!("until the reader continues", "直到读者继续")),
];
const WIDTHS: [Choice; 3] = [
    ("", phrase!("as wide as the text", "与正文同宽")),
    ("640", phrase!("at most 640 pixels", "最宽 640 像素")),
    ("480", phrase!("at most 480 pixels", "最宽 480 像素")),
];
const THEMES: [Choice; 3] = [
    ("auto", phrase!("like the page around it", "跟随所在页面")),
    ("light", phrase!("light", "浅色")),
    ("dark", phrase!("dark", "深色")),
];
const LANGUAGES: [Choice; 2] =
    [("en", phrase!("English", "English")), ("zh-Hans", phrase!("中文", "中文"))];
const CONTROL_SETS: [Choice; 3] = [
    ("min", phrase!("play and timeline", "播放和时间轴")),
    ("full", phrase!("also speed and undo", "加上速度和撤销")),
    ("none", phrase!("none", "无")),
];
/// The ways to publish, each with its instructions.
const FORMS: [(Phrase, Phrase); 3] = [
    (
        phrase!("interactive figure", "交互式插图"),
        phrase!(
            "Save both files beside your page. The player starts at once; the picture is for print and feed readers. Download them again after any change.",
            "把两个文件保存到网页旁边。播放器立即可用；图片用于打印和订阅阅读器。每次修改后请重新下载。"
        ),
    ),
    (
        phrase!("iframe", "iframe"),
        phrase!(
            "An iframe needs no script or files, but loads the whole simulator before it plays.",
            "iframe 不需要脚本和文件，但要先加载整个模拟器才能播放。"
        ),
    ),
    (
        phrase!("Markdown picture", "Markdown 图片"),
        phrase!(
            "For sites that allow no scripts: a picture that links to the run. Save it beside your text.",
            "适用于不允许脚本的网站：一张链接到这次运行的图片。请把它保存到文章旁边。"
        ),
    ),
];

/// The state of the form.
#[derive(Clone, PartialEq)]
struct Draft {
    figure: Figure,
    attributes: EmbedAttributes,
    /// The step of the preview; `None` for the poster step.
    preview: Option<u32>,
    /// The index into [`FORMS`].
    form: usize,
}

/// Applies the value of a field to the draft.
type Change<T> = Box<dyn Fn(&mut Draft, T)>;
type StepField = fn(&mut Figure) -> &mut Option<u32>;
type AttributeField = fn(&mut EmbedAttributes) -> &mut &'static str;

/// Renders the fields of the form. Each one changes the draft.
struct Form {
    draft: UseStateHandle<Draft>,
    language: Language,
}

#[derive(PartialEq, Properties)]
pub struct FigureComposerProps {
    pub given: ShareTarget,
}

#[component]
pub fn FigureComposer(props: &FigureComposerProps) -> Html {
    let page = &use_page_context();
    let language = page.language;
    let given = &props.given;
    let draft = use_state_eq(|| {
        let figure = Figure::of_link(&given.link);
        Draft {
            figure: Figure { view: figure.view.or(given.open_view), ..figure },
            attributes: EmbedAttributes {
                width: "",
                theme: "auto",
                language: texts::language_tag(language),
                controls: "min",
                autoplay: false,
                readonly: false,
            },
            preview: None,
            form: 0,
        }
    });
    use_stored_figure(&draft, &given.link);
    let attributes = draft.attributes;
    let extent = use_extent(given, draft.figure.to);
    let query = Command::Figure {
        shade: if attributes.theme == "dark" { ColourTheme::Dark } else { ColourTheme::Light },
        language: if attributes.language == "en" { Language::English } else { Language::Chinese },
        step: draft.preview,
    };
    let recorded = use_state_eq(|| None::<Result<Box<FigureFiles>, String>>);
    use_effect_with((given.link.clone(), at(extent.step, query)), {
        let session = page.session.clone();
        let recorded = recorded.setter();
        move |(_, command): &(AttrValue, Command)| {
            let is_wanted = Rc::new(Cell::new(true));
            let (command, is_still_wanted) = (command.clone(), is_wanted.clone());
            browser::set_timeout(DEBOUNCE_MS, move || {
                if is_still_wanted.get() {
                    session.send_request_quietly(command, move |answer| match answer {
                        Answer::Figure(files) => recorded.set(Some(Ok(files.clone()))),
                        Answer::Error { message } => recorded.set(Some(Err(message.clone()))),
                        _ => {}
                    });
                }
            });
            move || is_wanted.set(false)
        }
    });
    let files = recorded.as_ref().and_then(|recorded| recorded.as_deref().ok());
    let form = Form { draft: draft.clone(), language };
    let home = browser::base_url();
    let link = extent.link.as_ref().unwrap_or(&given.link);
    let snippet = Snippet { home: &home, link, title: &given.title, attributes, files };
    let picture = match &*recorded {
        Some(Ok(files)) => form.preview(files),
        Some(Err(error)) => html! { <p class="warning" role="alert">{ error }</p> },
        None => html! { <p class="quiet" role="status">{ RECORDING.say(language) }</p> },
    };
    html! {
        <section class="snippet">
            { extent.choice }
            <div class="figure-preview">{ picture }</div>
            <div class="snippet-look">{ for form.figure_fields(given, files) }</div>
            <fieldset class="ticks">
                <legend>{ PROPERTIES.say(language) }</legend>
                { for form.property_fields(given) }
            </fieldset>
            <div class="snippet-look">{ for form.attribute_fields() }</div>
            { form.code(&snippet) }
        </section>
    }
}

/// Keeps the draft's figure in the open document, whose link is `link`, so that it outlasts the
/// dialog. A change from elsewhere, such as a new note, is adopted.
#[hook]
fn use_stored_figure(draft: &UseStateHandle<Draft>, link: &str) {
    let session = use_page_context().session;
    let pending = use_memo((), |()| Cell::new(0_u32));
    let stored = Figure::of_link(link);
    let fields = draft.figure.fields().join("&");
    let is_stored = Figure::parse(&fields).is_ok_and(|it| it.fields() == stored.fields());
    use_effect_with(fields, {
        let pending = pending.clone();
        move |value: &String| {
            if !is_stored || pending.get() > 0 {
                pending.set(pending.get() + 1);
                let parameter = Figure::PARAMETER.to_owned();
                let set = Command::Set { parameter, value: value.clone() };
                session.send_request_then(set, move |_| pending.set(pending.get() - 1));
            }
        }
    });
    let draft = draft.clone();
    use_effect_with(stored, move |stored: &Figure| {
        if !is_stored && pending.get() == 0 {
            draft.set(Draft { figure: stored.clone(), ..(*draft).clone() });
        }
    });
}

impl Form {
    /// The picture at one step, a slider that selects the step, and the caption there.
    fn preview(&self, files: &FigureFiles) -> Html {
        let (first, poster, last) = files.steps;
        let step = self.draft.preview.unwrap_or(poster).clamp(first, last);
        let caption = self.draft.figure.captions.iter().find(|caption| caption.step == step);
        let oninput = self.on_input(Box::new(|draft, text| draft.preview = text.parse().ok()));
        let label =
            say!(self.language, "Caption from step {step} on", "从第 {step} 步起的说明文字");
        let set_caption = move |draft: &mut Draft, text: String| {
            let text: String = text.chars().take(MAX_CAPTION_CHARS).collect();
            let mut figure = draft.figure.clone();
            figure.set_caption(step, &text);
            if figure.captions.len() <= MAX_ENTRIES {
                draft.figure = figure;
            }
        };
        let text = caption.map(|caption| caption.text.clone()).unwrap_or_default();
        html! {
            <>
                <img src={files::svg_data_url(&files.preview)} alt={files.description.clone()} />
                <input type="range" min={first.to_string()} max={last.to_string()} value={step.to_string()}
                    aria-label={PREVIEW_STEP.say(self.language)} {oninput} />
                { self.input(&label, "text", text, String::new(), Box::new(set_caption)) }
            </>
        }
    }

    fn figure_fields(&self, given: &ShareTarget, files: Option<&FigureFiles>) -> Vec<Html> {
        let figure = &self.draft.figure;
        let language = self.language;
        let mut fields = Vec::new();
        if let Some(run) = &given.run {
            // A run's history is empty at first, and has a view once its link has one.
            let is_offered = |view: &ViewKind| view.is_available(run) || Some(*view) == figure.view;
            let views: Vec<ViewKind> = ViewKind::in_figures().filter(is_offered).collect();
            let current = figure.view.unwrap_or_else(|| ViewKind::default_for(run));
            let options = views.iter().map(|view| (view.title(), *view == current)).collect();
            let set = move |draft: &mut Draft, index: usize| {
                draft.figure.view = views.get(index).copied()
            };
            fields.push(self.select(VIEW, options, Box::new(set)));
        }
        let (first, poster, last) = files.map(|files| files.steps).unwrap_or_default();
        let steps: [(Phrase, u32, StepField); 3] = [
            (FROM, first, |figure| &mut figure.from),
            (TO, last, |figure| &mut figure.to),
            (POSTER, poster, |figure| &mut figure.poster),
        ];
        for (label, default, field) in steps {
            let value = field(&mut figure.clone()).map(|step| step.to_string()).unwrap_or_default();
            let set = move |draft: &mut Draft, text: String| {
                *field(&mut draft.figure) = text.parse().ok().map(|step: u32| step.min(MAX_STEP));
                draft.preview = None;
            };
            fields.push(self.input(
                label.say(language),
                "number",
                value,
                default.to_string(),
                Box::new(set),
            ));
        }
        let options =
            PAUSES.iter().map(|(pause, label)| (*label, *pause == figure.pause)).collect();
        fields.push(self.select(
            PAUSE,
            options,
            Box::new(|draft, index| draft.figure.pause = PAUSES[index].0),
        ));
        fields.push(self.checkbox(
            LOOP.say(language),
            figure.looping,
            Box::new(|draft, _| draft.figure.looping ^= true),
        ));
        if given.run.is_some() || given.has_history {
            let set = |draft: &mut Draft, text: String| {
                let name = |name: &str| name.trim_start().chars().take(MAX_NAME_CHARS).collect();
                draft.figure.names =
                    text.split([',', '，', '、']).take(MAX_ENTRIES).map(name).collect();
            };
            let example = say!(language, "Alice,Bob,Carol", "北京,上海,深圳");
            fields.push(self.input(
                NAMES.say(language),
                "text",
                figure.names.join(","),
                example,
                Box::new(set),
            ));
        }
        fields
    }

    fn property_fields(&self, given: &ShareTarget) -> Vec<Html> {
        let figure = &self.draft.figure;
        let mut fields = Vec::new();
        for (toggled, title, _) in &given.properties {
            let names = given.properties.iter().map(|(name, ..)| name);
            let shown: Vec<String> =
                names.filter(|name| figure.shows(name) != (*name == toggled)).cloned().collect();
            let shown = (shown.len() < given.properties.len()).then_some(shown);
            let set = move |draft: &mut Draft, _| draft.figure.properties.clone_from(&shown);
            fields.push(self.checkbox(title, figure.shows(toggled), Box::new(set)));
        }
        fields
    }

    fn attribute_fields(&self) -> Vec<Html> {
        let mut attributes = self.draft.attributes;
        let choices: [(Phrase, &'static [Choice], AttributeField); 4] = [
            (WIDTH, &WIDTHS, |attributes| &mut attributes.width),
            (THEME, &THEMES, |attributes| &mut attributes.theme),
            (LANGUAGE, &LANGUAGES, |attributes| &mut attributes.language),
            (CONTROLS, &CONTROL_SETS, |attributes| &mut attributes.controls),
        ];
        let mut fields = Vec::new();
        for (label, choices, field) in choices {
            let current = *field(&mut attributes);
            let options =
                choices.iter().map(|(value, label)| (*label, *value == current)).collect();
            let set = move |draft: &mut Draft, index: usize| {
                *field(&mut draft.attributes) = choices[index].0
            };
            fields.push(self.select(label, options, Box::new(set)));
        }
        let language = self.language;
        fields.push(self.checkbox(
            AUTOPLAY.say(language),
            attributes.autoplay,
            Box::new(|draft, _| draft.attributes.autoplay ^= true),
        ));
        fields.push(self.checkbox(
            READONLY.say(language),
            attributes.readonly,
            Box::new(|draft, _| draft.attributes.readonly ^= true),
        ));
        let options = (0..).zip(FORMS).map(|(index, (label, _))| (label, index == self.draft.form));
        fields.push(self.select(
            FORM,
            options.collect(),
            Box::new(|draft, index| draft.form = index),
        ));
        fields
    }

    /// The code to paste and the files to save, for the chosen way to publish.
    fn code(&self, snippet: &Snippet<'_>) -> Html {
        let language = self.language;
        let form = self.draft.form;
        let (text, file_count) = match form {
            0 => (snippet.element(), 2),
            1 => (snippet.iframe(), 0),
            _ => (snippet.markdown(), 1),
        };
        let download = |(label, file): (Phrase, &ExportedFile)| {
            let file = file.clone();
            let onclick = Callback::from(move |_: MouseEvent| files::download_file(&file));
            html! { <button type="button" class="deed" {onclick}>{ label.say(language) }</button> }
        };
        let files = snippet.files.into_iter();
        let files =
            files.flat_map(|files| [(SAVE_PICTURE, &files.poster), (SAVE_PLAYER, &files.player)]);
        html! {
            <>
                if form == 0 {
                    <p>{ SCRIPT.say(language) }</p>
                    <CopyField label={SCRIPT.say(language)} text={snippet.script()} copy={COPY_SCRIPT} />
                }
                <CopyField label={CODE.say(language)} {text} copy={COPY} rows={4} />
                <p>{ FORMS[form].1.say(language) }</p>
                { for files.take(file_count).map(download) }
            </>
        }
    }

    fn on_input(&self, change: Change<String>) -> Callback<InputEvent> {
        let draft = self.draft.clone();
        Callback::from(move |event: InputEvent| {
            if let Some(field) = event.target_dyn_into::<HtmlInputElement>() {
                let mut changed = (*draft).clone();
                change(&mut changed, field.value());
                draft.set(changed);
            }
        })
    }

    fn input(
        &self,
        label: &str,
        kind: &'static str,
        value: String,
        placeholder: String,
        change: Change<String>,
    ) -> Html {
        html! {
            <label class={kind}>
                { label }
                <input type={kind} min={(kind == "number").then_some("0")} {value} {placeholder}
                    oninput={self.on_input(change)} />
            </label>
        }
    }

    fn checkbox(&self, label: &str, checked: bool, toggle: Change<String>) -> Html {
        html! {
            <label class="tick">
                <input type="checkbox" {checked} oninput={self.on_input(toggle)} /><span>{ label }</span>
            </label>
        }
    }

    /// A `<select>` with the given labels, each with whether it is selected.
    fn select(&self, label: Phrase, options: Vec<(Phrase, bool)>, change: Change<usize>) -> Html {
        let draft = self.draft.clone();
        let onchange = Callback::from(move |event: Event| {
            let index = event.target_dyn_into::<HtmlSelectElement>().map(|it| it.selected_index());
            if let Some(index) = index.and_then(|index| usize::try_from(index).ok()) {
                let mut changed = (*draft).clone();
                change(&mut changed, index);
                draft.set(changed);
            }
        });
        let option = |(label, selected): (Phrase, bool)| {
            html! { <option {selected}>{ label.say(self.language) }</option> }
        };
        html! {
            <label>
                { label.say(self.language) }
                <select {onchange}>{ for options.into_iter().map(option) }</select>
            </label>
        }
    }
}
