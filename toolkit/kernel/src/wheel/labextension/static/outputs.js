// JupyterLab replaces an output by its display id, but saves no such id. So once a page is reloaded, or a notebook is
// opened again, the outputs that follow controls would stay as they were saved. They carry their id in their metadata,
// as PANEL or PANEL/PART, and this extension replaces them by it. It imports nothing, and so needs no build.
(() => {
  const WIDGET = 'application/vnd.jupyter.widget-view+json';
  const idOf = output => output.metadata?.grapevine_output;

  function follow(notebook, {header, content}) {
    const id = header.msg_type.endsWith('display_data') && idOf(content);
    if (!id) return;
    const output = {output_type: 'display_data', data: content.data, metadata: content.metadata};
    for (const {outputs} of notebook.cells) {
      const shown = Array.from({length: outputs?.length ?? 0}, (_, index) => outputs.get(index));
      const index = shown.findIndex(old => idOf(old) === id);
      if (index < 0) {
        if (shown.some(old => idOf(old) === id.split('/')[0])) outputs.add(output);
      } else if (JSON.stringify(shown[index].data) !== JSON.stringify(content.data)) outputs.set(index, output);
    }
  }

  // On a busy machine, jupyterlab_widgets 3.0.17 may give up on a widget at the very moment in which it has restored it.
  // It marks that view with a class. Views of controls whose state the kernel has sent are then drawn again.
  function retry(notebook, {content}) {
    if (content.data?.method !== 'update' || !content.data.state?._dom_classes?.includes('grapevine-controls')) return;
    const draw = () => notebook.widgets.forEach(({outputArea}) => outputArea?.widgets.forEach((output, index) => {
      const view = output.widgets?.at(-1), model = outputArea.model.get(index);
      if (!view?.hasClass('jupyter-widgets') || model.data[WIDGET]?.model_id !== content.comm_id) return;
      view.removeClass('jupyter-widgets');
      view.renderModel(model);
    }));
    for (const seconds of [1, 3, 10]) setTimeout(() => notebook.isDisposed || draw(), 1000 * seconds);
  }

  const plugin = {
    id: 'grapevine:outputs',
    autoStart: true,
    activate(app) {
      document.body.dataset.grapevineOutputs = 'followed';
      app.docRegistry.addWidgetExtension('Notebook', {
        createNew(panel, context) {
          // The signal comes after JupyterLab has dealt with the message. A closed panel is disconnected from it.
          context.sessionContext.iopubMessage.connect((_, message) => {
            follow(context.model, message);
            retry(panel.content, message);
          }, panel);
        },
      });
    },
  };

  // The container in which JupyterLab looks for a prebuilt extension.
  (window._JUPYTERLAB ??= {}).grapevine = {init() {}, get: async () => () => plugin};
})();
