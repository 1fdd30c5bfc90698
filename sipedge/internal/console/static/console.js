// Keeps an open page up to date: parts that changed come by server-sent events, and
// countdowns run between them. Without this script pages load again by themselves.
"use strict";

const main = document.querySelector("main");
let skew = 0;          // how far the server's clock is ahead of this one
let news = Date.now(); // when something came last

// sync makes the nodes below one element like those below another, and leaves what is
// the same where it is: focus, scrolling and selections stay.
function sync(from, to) {
  const old = [...from.childNodes], next = [...to.childNodes];
  next.forEach((node, i) => {
    const was = old[i];
    if (!was) return from.append(node);
    if (was.nodeType !== node.nodeType || was.nodeName !== node.nodeName || was.id !== node.id) return was.replaceWith(node);
    if (node.nodeType !== Node.ELEMENT_NODE) {
      if (was.data !== node.data) was.data = node.data;
      return;
    }
    for (const a of [...was.attributes]) if (!node.hasAttribute(a.name) && a.name !== "open") was.removeAttribute(a.name);
    for (const a of node.attributes) if (was.getAttribute(a.name) !== a.value) was.setAttribute(a.name, a.value);
    if (!was.dataset || was.dataset.flip === undefined) sync(was, node);
  });
  old.slice(next.length).forEach((node) => node.remove());
}

const two = (n) => String(n).padStart(2, "0");

// Distance from a flip, as the server writes it.
function signed(ms) {
  const s = Math.floor(Math.abs(ms) / 1000), sign = ms < 0 && s > 0 ? "−" : "+";
  const h = Math.floor(s / 3600), m = Math.floor(s / 60) % 60;
  return h ? `${sign}${h}:${two(m)}:${two(s % 60)}` : `${sign}${m}:${two(s % 60)}`;
}

function inWords(ms) {
  const s = Math.floor(Math.abs(ms) / 1000), m = Math.floor(s / 60), h = Math.floor(m / 60), d = Math.floor(h / 24);
  const span = d ? `${d} d ${h % 24} h` : h ? `${h} h ${m % 60} min` : m ? `${m} min` : `${s} s`;
  return ms < 0 ? `in ${span}` : `${span} ago`;
}

function count() {
  const now = Date.now() + skew;
  for (const at of document.querySelectorAll("[data-flip]")) {
    const away = now - Number(at.dataset.flip), text = "words" in at.dataset ? inWords(away) : signed(away);
    if (at.textContent !== text) at.textContent = text;
  }
  const stale = document.getElementById("stale"), age = Math.floor((Date.now() - news) / 1000);
  const old = document.getElementById("age"), text = `Updated ${inWords(Date.now() - news)}`;
  if (old && old.textContent !== text) old.textContent = text;
  if (!stale || !main.dataset.live) return;
  document.body.classList.toggle("old", age >= 5);
  if (stale.hidden !== age < 5) stale.hidden = age < 5;
  if (age >= 5) stale.textContent = `No updates from this edge for ${age} s, so this page may be out of date. If this continues, use another edge's console.`;
}

// What has come since the last frame, by part. A page that nobody sees draws nothing.
const fresh = new Map();

function draw() {
  const parts = [...fresh];
  fresh.clear();
  for (const [id, html] of parts) {
    const at = document.getElementById(id), next = document.createElement("template");
    if (!at) continue;
    next.innerHTML = html;
    sync(at, next.content);
  }
}

function listen() {
  const events = new EventSource(main.dataset.live);
  events.addEventListener("part", (e) => {
    const part = JSON.parse(e.data);
    if (fresh.size === 0) requestAnimationFrame(draw);
    fresh.set(part.id, part.html);
  });
  events.addEventListener("beat", (e) => {
    skew = JSON.parse(e.data).now - Date.now();
    news = Date.now();
  });
  events.addEventListener("error", () => {
    if (events.readyState !== EventSource.CLOSED) return; // the browser asks again by itself
    setTimeout(again, 3000);
  });
}

// again asks why no events come: the session may have ended.
async function again() {
  const stop = new AbortController();
  const answer = await fetch(main.dataset.live, { redirect: "manual", signal: stop.signal }).catch(() => null);
  stop.abort();
  if (answer && (answer.type === "opaqueredirect" || answer.status === 403)) location.reload(); // the session or the link has ended
  else listen();
}

for (const form of document.querySelectorAll("form[data-submit]")) form.requestSubmit();
addEventListener("submit", ({ target, submitter }) => {
  if (!("once" in target.dataset) || !submitter) return;
  const label = submitter.textContent;
  setTimeout(() => { submitter.disabled = true; submitter.textContent = target.dataset.once || "Working…"; });
  addEventListener("pageshow", () => { submitter.disabled = false; submitter.textContent = label; }, { once: true }); // after Back
});

// Times are shown in the browser's time zone until the viewer picks another.
const zoneSet = () => /(^|; )sipedge_zone=/.test(document.cookie);
if (!zoneSet()) {
  const zone = Intl.DateTimeFormat().resolvedOptions().timeZone;
  document.cookie = `sipedge_zone=${zone}; path=/console/; max-age=31536000; samesite=lax`;
  if (zoneSet() && document.body.dataset.zone && document.body.dataset.zone !== zone) location.reload();
}

// The bar below the queue counts the selected rows and offers the actions that apply to them.
const queue = document.querySelector("form.queue:has(.bulk)");
function showSelection({ target }) {
  const all = queue.querySelector("[data-all]"), boxes = [...queue.querySelectorAll("[data-actions]")];
  if (target === all) for (const box of boxes) box.checked = all.checked;
  const selected = boxes.filter((box) => box.checked), numbers = selected.reduce((sum, box) => sum + Number(box.dataset.count), 0);
  all.checked = selected.length === boxes.length;
  all.indeterminate = selected.length > 0 && !all.checked;
  queue.querySelector(".bulk [role=status]").textContent = `${selected.length} selected · ${numbers.toLocaleString("en-US")} number${numbers === 1 ? "" : "s"}`;
  for (const button of queue.querySelectorAll("[data-action]")) button.hidden = !selected.some((box) => box.dataset.actions.split(" ").includes(button.dataset.action));
}
if (queue) {
  queue.addEventListener("change", showSelection);
  addEventListener("pageshow", showSelection);
}

// A menu closes on Escape and on a click outside it.
addEventListener("click", (e) => { for (const menu of document.querySelectorAll(".menu[open]")) menu.open = menu.contains(e.target); });
addEventListener("keydown", (e) => {
  const menu = e.key === "Escape" && document.querySelector(".menu[open]");
  if (!menu) return;
  menu.open = false;
  menu.querySelector("summary").focus();
});

// A page that is blocked is asked for again until something else stands there.
const blocked = document.querySelector("[data-again]");
async function unblock() {
  const answer = await fetch(location.href, { cache: "no-store" }).catch(() => null);
  const page = answer && new DOMParser().parseFromString(await answer.text().catch(() => ""), "text/html");
  if (page && answer.ok && page.querySelector("[data-again]")?.textContent !== blocked.textContent) location.reload();
  else setTimeout(unblock, 3000);
}
if (blocked) setTimeout(unblock, 3000);

addEventListener("keydown", (e) => {
  if (e.key !== "/" || e.ctrlKey || e.metaKey || e.altKey || e.target.closest("input, textarea, select")) return;
  e.preventDefault();
  document.querySelector(".find input")?.focus();
});
if (main.dataset.live) listen();
if ("again" in main.dataset) setTimeout(() => location.reload(), 3000);
count();
setInterval(count, 250);
