// Plays the run that is written into this page.  Nothing is fetched, and no text becomes markup.
"use strict";
(() => {
  const run = JSON.parse(document.getElementById("run").textContent);
  const { frames, nodes, size, words } = run;
  const last = frames.length - 1;
  const still = matchMedia("(prefers-reduced-motion: reduce)");
  const make = (name, attributes = {}, children = []) => fill(document.createElement(name), attributes, children);

  // What each step looks like: frames say what changes.
  const looks = [];
  for (const { lanes } of frames) {
    const look = { lanes: [...(looks.at(-1)?.lanes ?? [])] };
    for (const [lane, ...verdict] of lanes) look.lanes[lane] = verdict;
    looks.push(look);
  }

  const drawing = createStage({ size, class: "stage-drawing", nodes, deltas: frames.map((frame) => frame.stage) });
  const stage = fill(drawing.element, { id: "stage", role: "img", "aria-label": words.stage });

  // The controls.
  const button = (label) => make("button", { type: "button" }, [label]);
  const back = button(words.back);
  const play = button(words.play);
  const step = button(words.step);
  const place = make("input", { type: "range", min: 0, max: last, step: 1, "aria-label": words.place });
  const speed = make("select", { "aria-label": words.speed },
    [0.5, 1, 2, 4].map((factor) => make("option", { value: factor }, [`${factor}×`])));
  speed.value = "1";
  const where = make("p", { id: "where" });
  const happened = make("p", { id: "happened", "aria-live": "polite" });
  const note = make("p", { id: "note" });
  const player = document.getElementById("player");
  const bar = make("div", { class: "bar" }, [back, play, step, place, speed]);
  player.append(stage, bar, where, happened, note);
  player.hidden = false;

  const events = [...document.querySelectorAll("#events li")];
  document.getElementById("events").classList.add("plays");
  const lanes = [...document.querySelectorAll("#lanes li")];

  let at = last;
  let told = -1;
  let playing = false;
  let then = 0;

  function show() {
    const whole = Math.floor(at);
    const look = looks[whole];
    drawing.show(whole, at - whole);
    if (whole !== told) tell(whole, look);
  }

  function tell(whole, look) {
    told = whole;
    place.value = whole;
    const ms = (frames[whole].time / 1000).toFixed(1);
    where.textContent = words.at
      .replace("{step}", run.first + whole)
      .replace("{last}", run.first + last)
      .replace("{time}", ms);
    place.setAttribute("aria-valuetext", where.textContent);
    happened.textContent = frames[whole].text;
    happened.setAttribute("aria-live", playing ? "off" : "polite");
    note.textContent = run.notes[whole] ?? "";
    back.disabled = whole === 0;
    step.disabled = whole === last;
    look.lanes.forEach(([verdict, title, why], lane) => {
      const item = lanes[lane];
      item.dataset.verdict = verdict;
      item.querySelector(".verdict").textContent = title;
      item.querySelector(".why").textContent = why;
    });
    events.forEach((item, i) => (i === whole ? item.setAttribute("aria-current", "step") : item.removeAttribute("aria-current")));
    const list = events[whole].parentElement;
    list.scrollTop = events[whole].offsetTop - list.offsetTop - list.clientHeight / 2;
  }

  function pause() {
    playing = false;
    play.textContent = words.play;
  }

  function seek(step) {
    pause();
    at = Math.min(last, Math.max(0, step));
    show();
  }

  /** How many properties are violated in a step. */
  const violated = (whole) => looks[whole].lanes.filter(([verdict]) => verdict === "violated").length;

  function tick(now) {
    if (!playing) return;
    let left = Math.min(100, now - then);
    then = now;
    while (left > 0 && at < last) {
      const whole = Math.floor(at);
      const duration = frames[whole].duration / Number(speed.value);
      const rest = (whole + 1 - at) * duration;
      at = left < rest ? at + left / duration : whole + 1;
      left -= rest;
      if (at === whole + 1 && violated(at) > violated(whole)) {
        pause();
        break;
      }
    }
    if (at >= last) pause();
    // Who wants nothing to move sees step after step.
    if (!still.matches || Math.floor(at) !== told) show();
    if (playing) requestAnimationFrame(tick);
  }

  function toggle() {
    if (playing) return seek(Math.floor(at));
    if (at >= last) at = 0;
    playing = true;
    play.textContent = words.pause;
    then = performance.now();
    show();
    requestAnimationFrame(tick);
  }

  play.addEventListener("click", toggle);
  step.addEventListener("click", () => seek(Math.floor(at) + 1));
  back.addEventListener("click", () => seek(at > Math.floor(at) ? Math.floor(at) : at - 1));
  place.addEventListener("input", () => seek(Number(place.value)));
  events.forEach((item, i) => item.addEventListener("click", () => seek(i)));
  addEventListener("keydown", (event) => {
    if (event.target.closest("button, input, select") || event.ctrlKey || event.metaKey || event.altKey) return;
    const keys = { " ": toggle, ArrowRight: () => seek(Math.floor(at) + 1), ArrowLeft: () => seek(Math.ceil(at) - 1), Home: () => seek(0), End: () => seek(last) };
    if (!keys[event.key]) return;
    event.preventDefault();
    keys[event.key]();
  });
  // The run begins where it begins; its end is what the page showed before scripts ran.
  seek(0);
})();
