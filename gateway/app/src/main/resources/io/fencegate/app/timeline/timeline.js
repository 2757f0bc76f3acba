"use strict";
// Times are microseconds after data.originMs. Names reach the page only through textContent and fillText.
const LEFT = 200;
const RIGHT = 50;
const AXIS = 28;
const KINDS = { tenures: "tenure", writes: "accepted write", refusals: "refusal" };

const byId = (id) => document.getElementById(id);
const data = JSON.parse(byId("data").textContent);
const canvas = document.querySelector("canvas");
const context = canvas.getContext("2d");
const scroller = byId("scroller");
const whole = Math.max(data.spanUs, 1000);
const view = { from: 0, span: whole, lanes: [], laneHeight: 0 };

const plotWidth = () => Math.max(100, scroller.clientWidth - LEFT - RIGHT);
const xOf = (time) => LEFT + ((time - view.from) / view.span) * plotWidth();
const timeAt = (x) => view.from + ((x - LEFT) / plotWidth()) * view.span;
const stamp = (time) => new Date(data.originMs + time / 1000).toISOString().replace("T", " ").slice(0, -1);
const counted = (count, noun) => `${count.toLocaleString("en")} ${noun}${count === 1 ? "" : "s"}`;

function select() {
  const resource = byId("resource").value;
  const lanes = new Map(data.laneOrder.map((id) => [id, { name: data.lanes[id], tenures: [], writes: [], refusals: [] }]));
  for (const kind in KINDS) {
    for (const [lane, of, start, length, count, tokens, detail] of data[kind]) {
      if (resource === "" || of === Number(resource)) {
        lanes.get(lane)[kind].push({ kind, resource: data.resources[of], start, end: start + length, count, tokens, detail });
      }
    }
  }
  const wanted = byId("refused").checked ? ["refusals"] : Object.keys(KINDS);
  view.lanes = [...lanes.values()].filter((lane) => wanted.some((kind) => lane[kind].length > 0));
  view.laneHeight = view.lanes.length <= 12 ? 56 : 24;
  for (const kind in KINDS) {
    byId(kind).textContent = counted(view.lanes.flatMap((lane) => lane[kind]).reduce((sum, item) => sum + item.count, 0), KINDS[kind]);
  }
  byId("extent").style.height = `${Math.max(scroller.clientHeight, AXIS + view.lanes.length * view.laneHeight)}px`;
  draw();
}

function show(from, span) {
  view.span = Math.min(whole, Math.max(1000, span));
  view.from = Math.min(whole - view.span, Math.max(0, from));
  draw();
}

function zoom(factor, around = view.from + view.span / 2) {
  const span = Math.min(whole, Math.max(1000, view.span * factor));
  show(around - ((around - view.from) * span) / view.span, span);
}

function draw() {
  const ratio = window.devicePixelRatio;
  canvas.width = scroller.clientWidth * ratio;
  canvas.height = scroller.clientHeight * ratio;
  canvas.style.width = `${scroller.clientWidth}px`;
  context.scale(ratio, ratio);
  context.font = "12px sans-serif";
  context.textBaseline = "middle";
  view.lanes.forEach((lane, index) => {
    const top = AXIS + index * view.laneHeight - scroller.scrollTop;
    if (top > -view.laneHeight && top < scroller.clientHeight) {
      drawLane(lane, top, index);
    }
  });
  drawAxis();
  byId("range").textContent = `${stamp(view.from)} to ${stamp(view.from + view.span)} UTC.`;
}

function box(color, x, y, width, height) {
  context.fillStyle = color;
  context.fillRect(x, y, width, height);
}

function write(color, text, x, y) {
  context.fillStyle = color;
  context.fillText(text, x, y);
}

function drawAxis() {
  box("#fff", 0, 0, scroller.clientWidth, AXIS);
  context.textAlign = "center";
  const ticks = Math.max(1, Math.floor(plotWidth() / 150));
  const [first, last] = view.span > 864e8 ? [5, 16] : view.span > 6e7 ? [11, 19] : [11, 23];
  for (let tick = 0; tick <= ticks; tick++) {
    const time = view.from + (view.span * tick) / ticks;
    write("#566070", stamp(time).slice(first, last), xOf(time), AXIS / 2);
    box("#1c243018", xOf(time), AXIS - 5, 1, view.lanes.length * view.laneHeight + 5);
  }
}

function drawLane(lane, top, index) {
  const height = view.laneHeight;
  const background = index % 2 ? "#fff" : "#f5f7fa";
  const visible = (kind) => lane[kind].filter((item) => item.end >= view.from && item.start <= view.from + view.span);
  const leftOf = (item) => Math.max(LEFT, xOf(item.start));
  const widthOf = (item) => Math.max(2, Math.min(xOf(item.end), LEFT + plotWidth()) - leftOf(item));
  box(background, 0, top, scroller.clientWidth, height);
  for (const tenure of visible("tenures")) {
    box("#5b8cc9", leftOf(tenure), top + height / 8, widthOf(tenure), height * 0.75);
    box("#cfe0f5", leftOf(tenure) + 1, top + height / 8 + 1, widthOf(tenure) - 2, height * 0.75 - 2);
  }
  let captionEnd = 0;
  for (const tenure of visible("tenures")) {
    const captions = [`token ${tenure.tokens}, ${tenure.resource}`, `token ${tenure.tokens}`, tenure.tokens];
    const caption = captions.find((text) => context.measureText(text).width + 8 <= widthOf(tenure));
    if (caption && leftOf(tenure) >= captionEnd) {
      write("#1c2430", caption, leftOf(tenure) + 4, top + height * 0.4);
      captionEnd = leftOf(tenure) + context.measureText(caption).width + 8;
    }
  }
  for (const item of visible("writes")) {
    box("#14467f", leftOf(item) - 1, top + height * 0.68, widthOf(item), height * 0.2);
  }
  visible("refusals").forEach((refusal) => drawDiamond(leftOf(refusal), top + height / 2));
  write(lane.refusals.length > 0 ? "#b01212" : "#1c2430", fitted(lane.name, LEFT - 24), 12, top + height / 2);
}

function drawDiamond(x, y) {
  const diamond = new Path2D(`M${x} ${y - 9}l9 9-9 9-9-9z`);
  context.fillStyle = "#d01c1c";
  context.strokeStyle = "#fff";
  context.fill(diamond);
  context.stroke(diamond);
}

function fitted(text, width) {
  const characters = [...text];
  while (context.measureText(characters.join("")).width > width) {
    characters.splice(-2, 2, "\u2026");
  }
  return characters.join("");
}

function describe(x, y) {
  const lane = y > AXIS && view.lanes[Math.floor((y - AXIS + scroller.scrollTop) / view.laneHeight)];
  if (!lane || x < LEFT - 10) {
    return lane ? lane.name : "";
  }
  const near = (kind, margin) => lane[kind].filter((item) => x >= xOf(item.start) - margin && x <= xOf(item.end) + margin);
  const items = [...near("refusals", 9), ...near("writes", 3), ...near("tenures", 1)];
  const texts = items.slice(0, 4).map((item) => [
    `${counted(item.count, KINDS[item.kind])}: ${item.resource}, token ${item.tokens}`,
    stamp(item.start) + (item.end > item.start ? ` to ${stamp(item.end)}` : ""),
    ...(item.detail ? [(item.count > 1 ? "first: " : "") + item.detail] : []),
  ].join("\n"));
  return items.length === 0 ? "" : [lane.name, ...texts, ...(items.length > 4 ? [`and ${items.length - 4} more`] : [])].join("\n\n");
}

canvas.addEventListener("pointermove", (event) => {
  if (event.buttons === 1) {
    show(view.from - (event.movementX / plotWidth()) * view.span, view.span);
  }
  const tip = byId("tip");
  tip.textContent = describe(event.clientX, event.clientY - scroller.getBoundingClientRect().top);
  tip.hidden = tip.textContent === "";
  tip.style.left = "0";
  tip.style.left = `${Math.max(0, Math.min(event.clientX + 14, window.innerWidth - tip.offsetWidth - 8))}px`;
  tip.style.top = `${Math.max(0, Math.min(event.clientY + 14, window.innerHeight - tip.offsetHeight - 8))}px`;
});
canvas.addEventListener("pointerleave", () => (byId("tip").hidden = true));
canvas.addEventListener("wheel", (event) => {
  if (event.ctrlKey || event.metaKey) {
    event.preventDefault();
    zoom(event.deltaY < 0 ? 0.8 : 1.25, timeAt(event.clientX));
  }
}, { passive: false });
byId("zoomIn").addEventListener("click", () => zoom(0.5));
byId("zoomOut").addEventListener("click", () => zoom(2));
byId("reset").addEventListener("click", () => show(0, whole));
byId("resource").addEventListener("change", select);
byId("refused").addEventListener("change", select);
scroller.addEventListener("scroll", draw);

const used = new Set(Object.keys(KINDS).flatMap((kind) => data[kind].map((item) => item[1])));
[...used].sort((a, b) => data.resources[a].localeCompare(data.resources[b], "en", { numeric: true }))
  .forEach((id) => byId("resource").add(new Option(data.resources[id], id)));
byId("merged").hidden = !data.merged;
new ResizeObserver(select).observe(scroller);
select();
