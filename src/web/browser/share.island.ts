// "Send the link": by what the device sends things with; where it has nothing, the link is copied. Without script it begins a letter.
for (const link of document.querySelectorAll<HTMLAnchorElement>('a[data-share]')) {
  link.addEventListener('click', (event) => {
    const url = link.dataset['share'] as string;
    const { share, clipboard } = navigator as { readonly share?: Navigator['share']; readonly clipboard?: Clipboard };
    if (!share && !clipboard) return;
    event.preventDefault();
    // Who closes the sheet has changed their mind.
    if (share) void share.call(navigator, { title: document.title, url }).catch(() => undefined);
    else
      void clipboard?.writeText(url).then(
        () => (link.textContent = link.dataset['copied'] ?? ''),
        () => (location.href = link.href),
      );
  });
}

export {};
