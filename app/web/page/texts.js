// SPDX-License-Identifier: GPL-3.0-or-later
// The few texts that the page shows without the program, and the choice of language.
import { beforeReload, storage } from "./storage.js";

const texts = {
    loading: ["Loading ZabLab…", "正在加载 ZabLab…"],
    cannotLoad: ["ZabLab could not be loaded. Check your connection, and reload the page.",
        "无法加载 ZabLab。请检查网络连接，然后刷新页面。"],
    oldBrowser: ["This browser cannot run ZabLab. Use a current version of Chrome, Edge, or Firefox.",
        "这个浏览器无法运行 ZabLab。请使用较新版本的 Chrome、Edge 或 Firefox。"],
    stopped: ["ZabLab has stopped because of an error. Reload the page to continue.",
        "ZabLab 因错误而停止。请刷新页面以继续。"],
    copy: ["The browser does not let this page use the clipboard. Copy this text:", "浏览器不允许此页面使用剪贴板。请复制这段文字："],
    paste: ["Paste a link or a share code:", "请粘贴链接或分享码："],
};

// Safari before 16.4 cannot parse a lookbehind, and would never get to say that it is too old.
const languageInLink = /(^#|&)lang=([\w-]*)(&|$)/;

const ourLanguage = (name) => name?.startsWith("zh") ? "zh_CN" : name && "en";

/** Undefined if the address names none. */
export const languageInAddress = () => ourLanguage(languageInLink.exec(location.hash)?.[2]);

/** The first that is known: this tab's, the link's, the user's last choice, and the browser's. */
export function startLanguage() {
    return ourLanguage(beforeReload.language || languageInAddress() ||
        storage.getItem("qt-v0-ZabLab-ZabLab-window/language") || navigator.language || "en");
}

/** The end of the address without the language; empty if nothing else is there. */
export function linkInAddress() {
    return location.hash.replace(languageInLink, "$1").replace(/^#$|&$/, "");
}

export function say(name) {
    return texts[name][document.documentElement.lang === "en" ? 0 : 1];
}
