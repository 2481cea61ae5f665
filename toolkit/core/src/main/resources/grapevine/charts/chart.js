(function () {
  var figure = "FIGURE";
  // A film is wider than a notebook on a laptop, so it narrows. Scaling it by CSS would misplace plotly's pointer.
  function fit(place, chart) {
    var width = Math.min(figure.layout.width, Math.max(700, place.clientWidth));
    if (place.clientWidth && width !== chart.layout.width) window.Plotly.relayout(chart, {width: width});
  }
  function live() {
    document.querySelectorAll('.grapevine-chart[data-chart="' + "CHART" + '"]:not([data-live])').forEach(function (place) {
      place.setAttribute('data-live', 'true');
      var still = place.firstChild, chart = document.createElement('div');
      chart.style.display = 'none';
      place.appendChild(chart);
      var own = JSON.parse(JSON.stringify(figure));
      window.Plotly.newPlot(chart, own).then(function () {
        chart.style.display = '';
        if (still) place.removeChild(still);
        if (figure.frames) new ResizeObserver(function () { fit(place, chart); }).observe(place);
      });
    });
  }
  if (window.Plotly) live(); else window.addEventListener('grapevine-plotly', live, {once: true});
})();
