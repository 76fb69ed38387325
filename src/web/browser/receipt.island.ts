// A saved receipt is read into the form's field, as if it had been pasted there.
const place = document.querySelector<HTMLElement>('[data-receipt]');
const file = place?.querySelector('input');
const field = document.querySelector<HTMLTextAreaElement>('textarea[name=receipt]');

/** More than any receipt has. */
const LONGEST = 10_000;

if (place && file && field) {
  place.hidden = false;
  file.addEventListener(
    'change',
    () =>
      void file.files?.[0]
        ?.slice(0, LONGEST)
        .text()
        .then((text) => {
          field.value = text;
        }),
  );
}

export {};
