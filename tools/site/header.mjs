// @ts-check
// The header of the cases, the post and the manual. It repeats the markup of src/page/shell/header/, and a page that has it
// also needs www/style/static-header.css and www/header.js.

import { lower } from "../build/css.mjs";

/** @import { Language } from "./case-tiles.mjs" */

/** Only a release has bivalent.html; see tools/build/staged.sh. */
const hasSingleFile = process.env.TRUNK_PROFILE === "release";

const TEXTS = {
  en: {
    algorithms: "Algorithms",
    sections: "Sections",
    cases: "Cases",
    lessons: "Lessons",
    editor: "Editor",
    manual: "Manual",
    otherLanguage: "中文",
    more: "More",
    themes: { system: "Theme: system", light: "Theme: light", dark: "Theme: dark" },
    help: "Help",
    download: "Download for offline use",
    open: "Open a file",
    share: "Share",
  },
  "zh-Hans": {
    algorithms: "算法",
    sections: "栏目",
    cases: "案例",
    lessons: "课程",
    editor: "编辑器",
    manual: "手册",
    otherLanguage: "EN",
    more: "更多",
    themes: { system: "主题：跟随系统", light: "主题：浅色", dark: "主题：深色" },
    help: "帮助",
    download: "下载离线版",
    open: "打开文件",
    share: "分享",
  },
};

/** The shapes of src/page/components/icons.rs. */
const ICONS = {
  chevron: '<path d="M5.5 8l4.5 4.5L14.5 8"/>',
  more: '<path d="M4 10h.5M10 10h.5M16 10h.5"/>',
  share: '<path d="M10 12V3M6.5 6.5L10 3l3.5 3.5M4 10v7h12v-7"/>',
  theme: '<circle cx="10" cy="10" r="6.5"/><path class="solid" d="M10 3.5a6.5 6.5 0 0 0 0 13z"/>',
  help: '<path d="M7 7.5a3 3 0 1 1 4.5 2.5c-1 .6-1.5 1.2-1.5 2.5M10 15.5v.5"/>',
  note: '<path d="M4 3h12v14H4zM7 7h6M7 10h6M7 13h3"/>',
  download: '<path d="M10 3v10M6 9l4 4 4-4M4 17h12"/>',
  plus: '<path d="M10 4v12M4 10h12"/>',
};

/** @param {keyof typeof ICONS} name */
const icon = (name) => `<svg class="icon" viewBox="0 0 20 20" aria-hidden="true" focusable="false">${ICONS[name]}</svg>`;

/**
 * Returns the addresses to which the header leads.
 * @param {Language} language
 * @param {string} root
 */
function addresses(language, root) {
  const isChinese = language === "zh-Hans";
  const app = isChinese ? `${root}?lang=zh-Hans&amp;` : `${root}?`;
  return {
    home: isChinese ? `${root}?lang=zh-Hans` : root,
    algorithms: `${app}tab=algorithms`,
    cases: isChinese ? `${root}cases/zh-Hans.html` : `${root}cases/`,
    lessons: `${app}tab=lessons`,
    editor: `${app}algorithm=own`,
    manual: isChinese ? `${root}manual/zh-Hans/index.html` : `${root}manual/index.html`,
    help: `${app}tab=help`,
    open: `${app}tab=open`,
  };
}

/**
 * Returns a button and its closed menu.
 * @param {string} classes of the button
 * @param {keyof typeof ICONS} symbol
 * @param {string} label
 * @param {string} rows
 */
function popover(classes, symbol, label, rows) {
  return `<div class="popover-anchor">
<button type="button" class="${classes}" aria-haspopup="dialog" aria-expanded="false">${icon(symbol)}<span>${label}</span></button>
<div class="popover-backdrop"></div>
<div class="menu popover" role="dialog" aria-label="${label}"><div class="top-menu">
${rows}
</div></div>
</div>`;
}

/**
 * Returns the header of a page.
 * @param {object} page
 * @param {Language} page.language
 * @param {string} page.translation the address of the page in the other language
 * @param {string} [page.root] the relative address of the app
 * @param {"cases" | "manual"} [page.current] the tab to which the page belongs
 * @param {string} [page.share] the address at which the app shares this page
 */
export function header({ language, translation, root = "../", current, share }) {
  const texts = TEXTS[language];
  const links = addresses(language, root);
  const other = language === "en" ? "zh-Hans" : "en";

  /** @param {"cases" | "lessons" | "editor" | "manual"} name */
  const tab = (name) => `<a class="top-tab" href="${links[name]}"${name === current ? ' aria-current="page"' : ""}>${texts[name]}</a>`;
  // The menu has the manual among its tools.
  const tabsInMenu = tab("cases") + tab("lessons") + tab("editor");

  const { system, light, dark } = texts.themes;
  const download = `<a class="tool" href="${root}bivalent.html" download>${icon("download")}<span>${texts.download}</span></a>`;
  const more = `<nav aria-label="${texts.sections}">${tabsInMenu}</nav>
<button type="button" class="tool" id="top-theme" data-system="${system}" data-light="${light}" data-dark="${dark}">${icon("theme")}<span>${system}</span></button>
<a class="tool" href="${links.help}">${icon("help")}<span>${texts.help}</span></a>
<a class="tool" href="${links.manual}">${icon("note")}<span>${texts.manual}</span></a>
${hasSingleFile ? download : ""}
<a class="tool" href="${links.open}">${icon("plus")}<span>${texts.open}</span></a>`;

  return `<header class="top">
<a class="brand" href="${links.home}"><span>Bivalent</span></a>
<a class="top-place" href="${links.algorithms}"><span>${texts.algorithms}</span>${icon("chevron")}</a>
<nav class="top-tabs" aria-label="${texts.sections}">${tabsInMenu}${tab("manual")}</nav>
<div class="top-tools">
<a class="top-tool" href="${translation}" lang="${other}" hreflang="${other}">${texts.otherLanguage}</a>
${popover("top-tool top-more", "more", texts.more, more)}
${share ? `<a class="top-share" href="${share}">${icon("share")}<span>${texts.share}</span></a>` : ""}
</div>
</header>`;
}

/**
 * Bundles a style sheet that includes the header's, for a folder beside the app's font.
 * @param {string} source
 */
export const pageStyle = (source) => lower(source, { minify: true }).replace("inter-latin.woff2", "../$&");
