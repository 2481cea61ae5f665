(function () {
  var figures = "FIGURES", figure = figures[0]; // the others have its panels in fewer columns
  // Returns what fits a drawn chart into its place. It narrows a little, then a legend at its side moves below it, and
  // at last it is scaled down. That would misplace plotly's pointer, so only its legend and buttons then take clicks.
  function fitting(place, chart) {
    var drawn = chart._fullLayout, wide = drawn.width, high = drawn.height, around = Object.assign({}, drawn._size);
    var legend = drawn.showlegend && drawn.legend, beside = legend && legend.x > 1 && !drawn.xaxis2 && !figure.frames ? legend._width : 0;
    var usual = JSON.stringify({height: high, legend: chart.layout.legend || {}, title: chart.layout.title, 'margin.b': drawn.margin.b});
    var title = chart.querySelector('.gtitle'), box = title ? title.getBBox() : {x: 0, width: 0};
    var titled = box.x + box.width + 4, smallTitled = box.width * drawn.font.size / drawn.title.font.size + 12;
    var least = Math.max(titled, figure.frames ? 700 : (drawn.xaxis2 ? 0.95 : 0.85) * wide); // panels have no room to spare
    var state = wide + ' false';
    return async function () {
      var room = place.clientWidth, below = beside > 0 && room < Math.min(wide, least);
      if (!room) return;
      var width = Math.min(wide, Math.round(Math.max(room, below ? Math.max(smallTitled, 0.7 * (wide - beside)) : least)));
      if (state !== width + ' ' + below) {
        state = width + ' ' + below;
        chart.style.zoom = '';
        var change = Object.assign(JSON.parse(usual), {width: width});
        if (below) Object.assign(change.legend, {orientation: 'h', x: 0, xanchor: 'left', y: -(around.b + 4) / around.h, yanchor: 'top'});
        if (below && title && width < titled) Object.assign(change.title, {xref: 'container', x: 0.01, font: {size: drawn.font.size}});
        await window.Plotly.relayout(chart, change);
        var more = below && chart._fullLayout.legend._height + 8;
        if (more) await window.Plotly.relayout(chart, {height: high + more, 'margin.b': around.b + more});
      }
      chart.style.zoom = room < width ? room / width : '';
      chart.classList.toggle('scaled', room < width);
    };
  }
  // plotly.js 1 has no minor ticks, so a second axis in the same place draws them.
  function minorTicks(own) {
    Object.keys(own.layout).forEach(function (key, i) {
      var axis = own.layout[key], x = key[0] === 'x', id = key.replace('axis', ''), twin = key[0] + (2000 + i);
      if (!axis || !axis.minor) return;
      var other = axis.anchor || (x ? 'y' : 'x');
      own.layout[key[0] + 'axis' + (2000 + i)] = {type: 'log', range: axis.range, matches: id, overlaying: axis.overlaying || id,
        anchor: other, side: axis.side, dtick: axis.minor.dtick, tickvals: axis.minor.tickvals,
        ticks: 'outside', ticklen: 2.5, tickcolor: axis.tickcolor,
        showticklabels: false, showgrid: false};
      own.data.push({x: [null], y: [null], xaxis: x ? twin : other, yaxis: x ? other : twin, showlegend: false, hoverinfo: 'skip'});
    });
  }
  // Draws a figure instead of what a place shows, and returns what fits it there.
  async function draw(place, shown) {
    var before = Array.from(place.children), chart = place.appendChild(document.createElement('div'));
    chart.style.display = 'none';
    var data = shown.data.map(function (trace, i) { return Object.assign({}, figure.data[i], trace); });
    var own = JSON.parse(JSON.stringify(Object.assign({}, shown, {data: data})));
    var formulas = (own.layout.meta || {}).formulas && window.grapevineFormulas(own);
    minorTicks(own);
    await window.Plotly.newPlot(chart, own);
    chart.style.display = '';
    // The toolbar stands above the chart, since a touch screen shows it all the time.
    place.appendChild(document.createElement('style')).textContent = '.grapevine-chart .modebar-container { top: -24px !important }'
        + '.grapevine-chart .scaled .draglayer * { pointer-events: none !important }';
    if (formulas) formulas(chart);
    before.forEach(function (old) { window.Plotly.purge(old); old.remove(); });
    var fit;
    return function () { return (fit = fit || fitting(place, chart))(); };
  }
  // The first figure whose labels would have 9 pixels in this room, or else the narrowest.
  function chosen(room) {
    return figures.find(function (one, i) {
      return !room || i === figures.length - 1 || one.layout.font.size * room >= 9 * 0.95 * one.layout.width;
    });
  }
  function live() {
    document.querySelectorAll('.grapevine-chart[data-chart="' + "CHART" + '"]:not([data-live])').forEach(function (place) {
      place.setAttribute('data-live', 'true');
      var shown = chosen(place.clientWidth), last = draw(place, shown);
      new ResizeObserver(function () {
        last = last.then(async function (fit) {
          if (!place.clientWidth) return fit;
          if (shown !== chosen(place.clientWidth)) fit = await draw(place, shown = chosen(place.clientWidth));
          await fit();
          return fit;
        });
      }).observe(place);
    });
  }
  if (window.Plotly) live(); else window.addEventListener('grapevine-plotly', live, {once: true});
})();
