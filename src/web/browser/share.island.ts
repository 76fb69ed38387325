// Shares a link, or a text that contains it, through the device's share sheet, or else copies it. Without scripts, the link starts an email.
// Listens on the document, because an update may replace a link.
document.addEventListener('click', (event) => {
  const link = (event.target as Element).closest<HTMLAnchorElement>('a[data-share]');
  if (!link) return;
  const { share: url, text, subject: title = document.title } = link.dataset;
  const { share, clipboard }: Partial<Navigator> = navigator;
  if (url === undefined || (!share && !clipboard)) return;
  event.preventDefault();
  // `share` rejects when the user closes the share sheet, which is not an error.
  if (share) void share.call(navigator, text ? { text } : { title, url }).catch(() => undefined);
  else
    void clipboard?.writeText(text ?? url).then(
      () => (link.textContent = link.dataset['copied'] ?? ''),
      () => (location.href = link.href),
    );
});

export {};
