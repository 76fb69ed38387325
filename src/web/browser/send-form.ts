/** Sends a form as a tap on its button would, with validation. The oldest browsers have no `requestSubmit`. */
export function sendForm(form: HTMLFormElement): void {
  const button = Object.assign(document.createElement('button'), { hidden: true });
  form.append(button);
  button.click();
  button.remove();
}

/** Returns a function that tells which of the form's buttons was pressed last. Safari 15.0 does not set `submitter`. */
export function watchButtons(form: HTMLFormElement): () => HTMLButtonElement | undefined {
  let pressed: HTMLButtonElement | undefined;
  form.addEventListener('click', ({ target }) => {
    const button = target instanceof Element ? target.closest('button') : null;
    if (button?.type === 'submit') pressed = button;
  });
  return () => pressed;
}
