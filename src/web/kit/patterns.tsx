// The SVG fills that rolls and the core refer to.

/** Patterns as on geologists' maps: no layer and no choice is told by its colour alone. */
export function Patterns() {
  return (
    <svg class="patterns" width="0" height="0" aria-hidden="true">
      <defs>
        <pattern id="c-community" width="10" height="10" patternUnits="userSpaceOnUse">
          <circle cx="3" cy="3" r="1.3" class="dark" />
          <circle cx="8" cy="8" r="1.3" class="dark" />
        </pattern>
        <pattern id="c-custody" width="16" height="12" patternUnits="userSpaceOnUse">
          <path d="M0 .5h16M0 6.5h16M4 0v6M12 6v6" class="brick" />
        </pattern>
        <pattern id="c-governance" width="14" height="5" patternUnits="userSpaceOnUse">
          <path d="M0 2h9" class="dash" />
        </pattern>
        <pattern id="c-defence" width="7" height="7" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
          <path d="M0 0v7" class="stripe" />
        </pattern>
        <pattern id="p-no" width="9" height="9" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
          <rect width="9" height="9" class="f-dulse" />
          <rect width="3" height="9" class="f-shell" />
        </pattern>
        <pattern id="p-abstain" width="9" height="9" patternUnits="userSpaceOnUse">
          <rect width="9" height="9" class="f-marl" />
          <circle cx="4.5" cy="4.5" r="1.6" class="f-ink" />
        </pattern>
        <pattern id="p-uncounted" width="9" height="9" patternUnits="userSpaceOnUse">
          <rect width="9" height="9" class="f-shell" />
          <rect width="9" height="2" y="3" class="f-ink" />
        </pattern>
      </defs>
    </svg>
  );
}
