(function () {
  var figures = "FIGURES", figure = figures[0]; // the others are its narrower forms
  function least(shown) { return (shown.layout.xaxis2 ? 0.95 : 1) * shown.layout.width; } // panels give a little
  // Returns what fits a drawn chart into its place. A narrow plot widens to fill it, and one that is too wide is scaled
  // down. That would misplace plotly's pointer, so only its legend and buttons then take clicks.
  function fitting(place, chart, shown) {
    var most = (shown.layout.xaxis2 ? shown : figure).layout.width;
    return async function () {
      var room = place.clientWidth, width = Math.round(Math.min(most, Math.max(room, least(shown))));
      if (width !== chart.layout.width) {
        chart.style.zoom = '';
        await window.Plotly.relayout(chart, {width: width});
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
    return fitting(place, chart, shown);
  }
  // The first figure that fits into this room, or else the narrowest.
  function chosen(room) {
    return figures.find(function (one) { return !room || least(one) <= room; }) || figures[figures.length - 1];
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
