// Divides a notebook's cells into slides, and shows them. Only the browser knows how much room a text takes.
(async function () {
  const WIDTH = 1184, HEIGHT = 648, HEADER = 56, PICTURE = 704; // pixels for the blocks of a slide, as in slides.css
  const LEAST_SHARE = 0.8; // of its full size, that a picture keeps beside a caption
  const CAPTION = 150, CODE_LINE = 80; // pixels
  const SHORT = 200; // letters that are too few for a slide of their own
  const CODE = {least: 19, most: 28}, ZOOM = {markup: 2.2, picture: 2.5, least: 1.4};
  const BEGINS = ['slide', 'subslide'];
  const COST = {passed: 10, codeAlone: 12, wrongOutput: 15, wordsAlone: 30, questionAlone: 25}; // one more slide costs 1
  const deck = document.getElementById('deck'), cells = document.getElementById('cells');
  const all = (parent, selector) => [...parent.querySelectorAll(selector)];
  const high = element => element.getBoundingClientRect().height;

  function element(tag, className, ...children) {
    const made = Object.assign(document.createElement(tag), {className});
    made.append(...children);
    return made;
  }

  // ---- blocks: paragraphs, code and outputs. One that has "step" waits for a key, and "start" begins a slide.
  // One that has "asked" begins a cell whose result the text before it asks for.

  function block(content, kind = '') {
    const image = content.querySelector('img'), heading = /^H\d$/.test(content.tagName);
    const picture = kind !== 'markup' && !content.textContent.trim() && all(content, 'img').length === 1 && image.naturalWidth > 0;
    return {node: element('div', `block ${picture ? 'picture' : kind}`, content), image: picture && image, heading};
  }

  // Words and formulas that stand outside of any paragraph get one.
  function paragraphs(parent) {
    let open = null;
    for (const node of [...parent.childNodes]) {
      if (node.tagName && !getComputedStyle(node).display.startsWith('inline')) open = null;
      else if (open) open.append(node);
      else if (node.tagName || node.nodeType === Node.TEXT_NODE && node.data.trim()) {
        node.before(open = element('p', ''));
        open.append(node);
      }
    }
    return [...parent.children];
  }

  // A folded text is unfolded, and waits for a key. Its label stays, unless that is a sentence on when to open it.
  function prose(parent) {
    return paragraphs(parent).flatMap(node => {
      if (node.tagName === 'STYLE') document.head.append(node);
      if (node.tagName === 'DETAILS') return prose(node).map((part, k) => ({...part, step: part.step || k === 0}));
      if (node.tagName !== 'SUMMARY') return node.matches('style, script') ? [] : [block(node)];
      return node.textContent.trim().endsWith('.') ? [] : [{...block(element('b', '', ...node.childNodes)), label: true}];
    });
  }

  function blocksOf(cell, declared) {
    const type = cell.dataset.type, first = cell.querySelector('.jp-OutputArea-output');
    if (!cell.querySelector('.jp-Cell')) return prose(cell).map((part, k) => ({...part, start: k === 0 && BEGINS.includes(type)})); // raw
    const blocks = all(cell, '.jp-MarkdownOutput, .jp-InputArea-editor, .jp-OutputArea-output').flatMap(part => {
      if (!part.textContent.trim() && part.querySelector('pre')) return [];
      const found = part.matches('.jp-RenderedMarkdown') ? prose(part) : [block(part, part.matches('.jp-RenderedHTML') ? 'markup' : '')];
      if (found.length && part === first && 'hidden' in cell.dataset) found[0].step = true;
      return found.map(one => ({...one, output: part.matches('.jp-OutputArea-output'), answered: first && part.matches('.jp-InputArea-editor')}));
    });
    blocks.forEach((part, k) => Object.assign(part, {inner: k > 0, start: !declared && part.heading}));
    if (blocks.length && BEGINS.includes(type)) blocks[0].start = true;
    if (blocks.length && type === 'fragment') Object.assign(blocks[0], {step: true, asked: 'hidden' in cell.dataset});
    return blocks;
  }

  // ---- sizes

  // Punctuation after a formula stays on its line.
  function joinPunctuation(formula) {
    const next = formula.nextSibling, marks = next?.data?.match(/^[,.;:?!)]+/);
    if (!marks) return;
    const joined = element('span', 'joined');
    formula.before(joined);
    joined.append(formula, marks[0]);
    next.deleteData(0, marks[0].length);
  }

  function narrow(node) {
    const content = node.firstChild;
    for (const code of node.matches('.markup') ? [] : all(node, 'pre')) {
      Object.assign(code.style, {fontSize: CODE.most + 'px', whiteSpace: 'pre', width: 'max-content'});
      const size = Math.floor(10 * CODE.most * (WIDTH - 28) / (code.offsetWidth - 24 || 1)) / 10;
      code.style = `font-size: ${Math.max(CODE.least, Math.min(CODE.most, size))}px`;
    }
    for (const formula of all(node, 'mjx-container')) {
      const room = formula.parentNode.closest('p, li, div').clientWidth, needed = formula.firstChild.getBoundingClientRect().width;
      if (needed > room) formula.style.fontSize = parseFloat(getComputedStyle(formula).fontSize) * (room - 2) / needed + 'px';
    }
    let zoom = node.matches('.markup') ? ZOOM.markup : 1;
    const chart = node.querySelector('.js-plotly-plot');
    if (chart) zoom = Math.min(zoom, WIDTH / chart.layout.width, (HEIGHT - HEADER - 30) / (chart.layout.height + 30));
    for (content.style.zoom = zoom; node.scrollWidth > node.clientWidth && zoom > 0.2; content.style.zoom = zoom) zoom *= 0.96;
  }

  // An output's table that is too wide for large type becomes two, each with the first column.
  function byColumns(part) {
    const {node} = part, [table, other] = all(node, 'table'), columns = table?.rows[0]?.cells.length;
    const plain = columns > 2 && !other && !table.querySelector('[colspan], [rowspan]') && !node.querySelector('.grapevine-card');
    if (!plain || !node.matches('.markup') || node.firstChild.style.zoom >= ZOOM.least) return [part];
    const rest = node.cloneNode(true), half = Math.ceil((columns + 1) / 2);
    for (const row of table.rows) [...row.cells].slice(half).forEach(cell => cell.remove());
    for (const row of rest.querySelector('table').rows) [...row.cells].slice(1, half).forEach(cell => cell.remove());
    node.after(rest);
    [node, rest].forEach(narrow);
    return [...byColumns(part), ...byColumns({node: rest, inner: true, output: true})];
  }

  // The places at which a block may be cut: before an item, a row, a paragraph, a line of code or a sentence.
  function cuts(node) {
    const found = [], walker = document.createTreeWalker(node, NodeFilter.SHOW_ELEMENT | NodeFilter.SHOW_TEXT);
    for (let at; (at = walker.nextNode());) {
      if (at.parentElement.closest('tr, svg, mjx-container, details, style, script')) continue;
      const range = document.createRange();
      if (at.tagName && at.matches('li, tr, p, div') && at.previousElementSibling && at.offsetHeight) {
        range.selectNode(at);
        if (!at.matches('tr') || at.previousElementSibling.querySelector('td')) found.push({range, whole: true});
      } else if (at.nodeType === Node.TEXT_NODE) {
        const inCode = Boolean(at.parentElement.closest('pre'));
        for (const end of at.data.matchAll(inCode ? /\n/g : /[.?!;:]\s+/g)) {
          const next = range.cloneRange();
          next.setStart(at, end.index + end[0].length);
          next.setEnd(at, end.index + end[0].length);
          const last = range.cloneRange();
          last.setStart(at, end.index);
          last.setEnd(at, end.index + 1);
          found.push({range: next, whole: inCode, bottom: last.getBoundingClientRect().bottom});
        }
      }
    }
    const top = node.getBoundingClientRect().top;
    return found.map(cut => ({...cut, y: (cut.bottom ?? cut.range.getBoundingClientRect().top) - top}));
  }

  // Of a table, or of a card's section.
  const isInside = parent => parent.matches?.('tbody') || parent.closest?.('.grapevine-card [style*=inline-block]');

  // A block that is higher than a slide becomes several of about equal height. What cannot be cut is made smaller.
  function divided(part) {
    const {node} = part, room = HEIGHT - HEADER, height = high(node);
    if (part.image || height <= room) return [part];
    const wanted = height / Math.ceil(height / (room - 60));
    const miss = ({y, whole, range}) => Math.abs(y - wanted) + (whole ? 0 : 150) + (isInside(range.startContainer) ? 200 : 0);
    const cut = cuts(node).filter(({y}) => y > 80 && y < room - 40 && y < height - 60).sort((a, b) => miss(a) - miss(b))[0];
    if (!cut) {
      const style = node.firstChild.style;
      while (high(node) > room && style.zoom > 0.05) style.zoom *= 0.96;
      return [part];
    }
    const from = cut.range.startContainer, inside = from.tagName ? from : from.parentElement;
    cut.range.setEnd(node, node.childNodes.length);
    const rest = element('div', node.className, cut.range.extractContents());
    const names = inside.closest('table')?.rows[0], list = inside.closest('ol');
    if (names && !names.querySelector('td')) rest.querySelector('table').createTHead().append(names.cloneNode(true));
    if (list) rest.querySelector('ol').start = list.start + list.children.length - (inside === list ? 0 : 1);
    node.after(rest);
    [node, rest].forEach(narrow);
    return [...divided(part), ...divided({node: rest, inner: true, output: part.output})];
  }

  function measure(blocks) {
    for (const part of blocks) {
      const style = part.node.firstChild.style; // a card leaves room for the call that shows it
      while (style.zoom > 1.6 && high(part.node) > HEIGHT - HEADER - CODE_LINE) style.zoom *= 0.96;
      part.height = high(part.node);
      part.code = Boolean(part.node.querySelector('.jp-InputArea-editor'));
      part.short = !part.heading && !part.node.querySelector('table, img, [display]') && part.height < 200;
      part.letters = part.code ? 0 : part.node.textContent.trim().length;
      if (!part.image) continue;
      const {naturalWidth, naturalHeight} = part.image, own = Number(part.image.getAttribute('width')) || naturalWidth;
      part.full = Math.min(PICTURE, Math.min(WIDTH, ZOOM.picture * own) * naturalHeight / naturalWidth);
    }
    cells.classList.add('pictured');
    for (const part of blocks) part.caption = high(part.node);
  }

  // ---- the breaks between slides: those with the least cost in all

  const sum = (blocks, size) => blocks.reduce((total, part) => total + part[size], 0);

  // Of the full size of these blocks' pictures.
  function share(blocks) {
    const room = PICTURE - sum(blocks.filter(part => !part.image), 'caption');
    return Math.min(1, room / sum(blocks.filter(part => part.image), 'full'));
  }

  // A declared break is only passed over to keep a few words or lines of code from standing alone.
  function cost(blocks) {
    const [first, ...others] = blocks, last = blocks.at(-1);
    if (others.some((part, k) => part.start && part.heading && !(part.inner && blocks[k].heading))) return Infinity;
    const breaks = 1 + COST.passed * others.filter(part => part.start).length + (first.inner && !first.step && !first.image ? 0.3 : 0)
        + (first.asked && first.code ? COST.questionAlone : 0)
        + (last.heading || last.label ? 5 : 0) + (last.answered && blocks.some(part => part.output) ? COST.wrongOutput : 0);
    if (blocks.some(part => part.image)) {
      const lost = 1 - share(blocks), crowded = Math.max(0, sum(blocks.filter(part => !part.image), 'caption') - CAPTION) / 40;
      return 1 - lost < LEAST_SHARE ? Infinity : breaks + 15 * lost + crowded + (lost && blocks.some(part => part.code) ? COST.passed : 0);
    }
    const used = sum(blocks, 'height') / (first.heading ? HEIGHT : HEIGHT - HEADER);
    if (used > 1 && others.length) return Infinity;
    const alone = blocks.every(part => part.short) && sum(blocks, 'letters') < SHORT;
    return breaks + (!alone ? 0 : blocks.every(part => part.code) ? COST.codeAlone : COST.wordsAlone) + (1 - used) ** 2 + 40 * Math.max(0, used - 0.8) ** 2;
  }

  function groups(blocks) {
    const best = [{cost: 0}];
    for (let end = 1; end <= blocks.length; end++) {
      best[end] = {cost: Infinity};
      for (let from = end - 1; from >= Math.max(0, end - 20); from--) {
        const total = best[from].cost + cost(blocks.slice(from, end));
        if (total < best[end].cost) best[end] = {cost: total, from};
      }
    }
    const found = [];
    for (let end = blocks.length; end > 0; end = best[end].from) found.unshift(blocks.slice(best[end].from, end));
    return found;
  }

  // Returns what each press of a key shows: a slide, and the blocks of it that still wait.
  function build(slides) {
    let section;
    return slides.flatMap((blocks, index) => {
      const pictures = blocks.filter(part => part.image), nodes = blocks.map(part => part.node);
      for (const {image, full} of pictures) image.style = `width: auto; height: ${Math.floor(full * share(blocks))}px`;
      const top = pictures.length ? '' : blocks[0].heading ? nodes.shift() : element('header', '', ...section?.cloneNode(true).childNodes ?? []);
      section = blocks.findLast(part => part.heading)?.node.firstChild ?? section;
      const slide = element('section', pictures.length ? 'slide pictured' : 'slide', top, element('main', '', ...nodes), element('footer', '', index + 1));
      deck.append(slide);
      const stops = blocks.flatMap((part, k) => k > 0 && (part.step || part.start && !part.heading) ? [k] : []);
      return [...stops, blocks.length].map(k => ({slide, number: index + 1, waiting: blocks.slice(k).map(part => part.node)}));
    });
  }

  // ---- the show

  function present(views) {
    let now = 0;
    function show(index) {
      now = Math.max(0, Math.min(views.length - 1, index));
      for (const node of all(deck, '.shown, .waiting')) node.classList.remove('shown', 'waiting');
      views[now].slide.classList.add('shown');
      for (const node of views[now].waiting) node.classList.add('waiting');
      history.replaceState(null, '', '#' + views[now].number);
    }
    function follow() {
      const name = location.hash.slice(1), target = document.getElementById(name);
      const index = views.findIndex(view => String(view.number) === name || view.slide.contains(target));
      show(index < 0 ? now : index);
    }
    function scale() {
      deck.style.transform = `scale(${Math.min(innerWidth / 1280, innerHeight / 720)})`;
    }
    addEventListener('keydown', event => {
      const moves = {' ': event.shiftKey ? -1 : 1, ArrowRight: 1, ArrowDown: 1, PageDown: 1, ArrowLeft: -1, ArrowUp: -1, PageUp: -1,
        Home: -Infinity, End: Infinity};
      if (!(event.key in moves) || event.altKey || event.ctrlKey || event.metaKey) return;
      event.preventDefault();
      show(now + moves[event.key]);
    });
    all(document, 'nav button').forEach((button, k) => button.onclick = () => { show(now + 2 * k - 1); button.blur(); });
    addEventListener('hashchange', follow);
    addEventListener('resize', scale);
    scale();
    follow();
  }

  // plotly.js draws in its own time, and may fail.
  async function charts() {
    const drawn = () => all(cells, '.grapevine-chart').every(chart => chart.querySelector('style'));
    for (let waited = 0; !drawn() && waited < 10000; waited += 50) await new Promise(wake => setTimeout(wake, 50));
  }

  await new Promise(loaded => addEventListener('load', loaded));
  await Promise.all([window.MathJax?.startup.promise, document.fonts.ready, charts()]);
  all(cells, 'mjx-container:not([display])').forEach(joinPunctuation);
  const declared = [...cells.children].some(cell => BEGINS.includes(cell.dataset.type));
  const whole = [...cells.children].flatMap(cell => blocksOf(cell, declared));
  if (!whole.length) whole.push(block(element('h1', '', document.title)));
  cells.replaceChildren(...whole.map(part => part.node));
  for (const part of whole) if (!part.image) narrow(part.node);
  const blocks = whole.flatMap(byColumns).flatMap(divided);
  measure(blocks);
  const views = build(groups(blocks));
  cells.remove();
  present(views);
})();
