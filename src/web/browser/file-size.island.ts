// Rejects an oversized file when it is chosen, rather than after minutes of uploading.
for (const field of document.querySelectorAll<HTMLInputElement>('input[data-limit]'))
  field.addEventListener('change', () => {
    const { limit, tooLarge = '' } = field.dataset;
    const fits = (field.files?.[0]?.size ?? 0) <= Number(limit);
    field.setCustomValidity(fits ? '' : tooLarge);
    if (!fits) field.reportValidity();
  });

export {};
