// Shows the print buttons, which need this script. It listens on the document, because an update may replace a button.
document.documentElement.classList.add('can-print');
document.addEventListener('click', ({ target }) => {
  if (target instanceof Element && target.closest('button[data-print]')) window.print();
});

export {};
