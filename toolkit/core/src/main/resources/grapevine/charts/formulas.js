// Makes room for each formula in the texts of a figure, and returns what draws their outlines there in its chart.
window.grapevineFormulas = function (figure) {
  var formulas = figure.layout.meta.formulas;
  function room(whole, number, tex) {
    return '<span style="font-size:0">' + tex + '</span><span style="--formula:' + number + ';letter-spacing:'
        + (formulas[number].width - 0.25) + 'em;font-family:Times New Roman,Liberation Serif,serif">\u00a0</span>';
  }
  (function visit(node) {
    Object.keys(node).forEach(function (key) {
      if (typeof node[key] === 'string') node[key] = node[key].replace(/<span style='--formula:(\d+)'>(.*?)<\/span>/g, room);
      else if (node[key] && typeof node[key] === 'object') visit(node[key]);
    });
  })(figure);
  function draw(chart) {
    chart.querySelectorAll('path.formula').forEach(function (path) { path.remove(); });
    chart.querySelectorAll('tspan[style*="--formula"]').forEach(function (span) {
      if (!span.getNumberOfChars()) return;
      var text = span.closest('text'), start = span.getStartPositionOfChar(0), style = getComputedStyle(span);
      var path = document.createElementNS(text.namespaceURI, 'path');
      path.setAttribute('class', 'formula');
      path.setAttribute('d', formulas[parseInt(style.getPropertyValue('--formula'))].path);
      path.setAttribute('fill', style.fill);
      path.setAttribute('transform', (text.getAttribute('transform') || '') + ' translate(' + start.x + ',' + start.y
          + ') scale(' + parseFloat(style.fontSize) / 1000 + ')');
      text.after(path);
    });
  }
  return function (chart) {
    var again = function () { draw(chart); };
    chart.on('plotly_afterplot', again);
    chart.on('plotly_relayouting', again);
    new ResizeObserver(again).observe(chart); // also when a hidden output appears
    again();
  };
};
