// Copy buttons. They stay hidden without a clipboard, where a tap on the text selects all of it instead.
const { clipboard }: Partial<Navigator> = navigator;
document.documentElement.classList.toggle('can-copy', clipboard !== undefined);

document.addEventListener('click', ({ target }) => {
  const button = target instanceof Element ? target.closest<HTMLElement>('[data-copy]') : null;
  const text = button?.previousElementSibling;
  if (!button || !text) return;
  void clipboard?.writeText(button.dataset['copy'] ?? '').then(
    () => (button.textContent = button.dataset['copied'] ?? ''),
    () => getSelection()?.selectAllChildren(text),
  );
});

export {};
