// Loads a saved receipt file into the form's text field, as if it had been pasted there.
const place = document.querySelector<HTMLElement>('[data-receipt]');
const file = place?.querySelector('input');
const field = document.querySelector<HTMLTextAreaElement>('textarea[name=receipt]');

/** A read limit that is larger than any real receipt. */
const MAX_RECEIPT_BYTES = 10_000;

if (place && file && field) {
  place.hidden = false;
  file.addEventListener(
    'change',
    () =>
      void file.files?.[0]
        ?.slice(0, MAX_RECEIPT_BYTES)
        .text()
        .then((text) => {
          field.value = text;
        }),
  );
}

export {};
