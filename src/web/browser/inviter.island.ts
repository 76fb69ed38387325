// Shows who sent an invitation. The server reveals the name only to someone who has the invitation's code.
const code = location.hash.slice(1);
const [unnamed, named, name] = ['[data-unnamed]', '[data-named]', '[data-inviter]'].map((one) =>
  document.querySelector<HTMLElement>(one),
);

if (unnamed && named && name && /^[\w-]{43}$/.test(code)) {
  const invitation = location.pathname.split('/').pop() ?? '';
  const answer = await fetch(`/invitations/${invitation}/reading`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ code }),
  }).catch(() => undefined);
  const { invitedBy = null } = answer?.ok ? ((await answer.json()) as { readonly invitedBy?: string | null }) : {};
  if (invitedBy !== null) {
    name.textContent = invitedBy;
    [unnamed.hidden, named.hidden] = [true, false];
  }
}

export {};
