// How a newcomer gets a service and three tokens. Tests run these scripts as they stand.

export interface Setup {
  /** Starts the service, in another terminal. */
  readonly start: string;
  /** Where that keeps its data. */
  readonly data: string;
  /** Sets MEMBER, STEWARD and OUTSIDER. */
  readonly script: string;
}

export const VARIABLES = `ROOT=$PWD   # with the installed package: ROOT=$PWD/node_modules/biolithic
export PATH=$ROOT/bin:$PATH
export URL=http://127.0.0.1:\${BIOLITHIC_PORT:-2147}`;

export const LOAD_HELPERS = 'source "$ROOT/examples/helpers.sh"';

export const EXAMPLE_TOWN: Setup = {
  start: 'npm start -- --example',
  data: '$PWD/data-example',
  script: `export MEMBER=$(biolithic token Rosa Quispe)
export STEWARD=$(biolithic token Zara Telos)
export OUTSIDER=$(biolithic token Lucan Vane)`,
};

export const NEW_COMMUNITY: Setup = {
  start: 'npm start -- --clock simulated --data /tmp/rivermouth',
  data: '/tmp/rivermouth',
  script: 'eval "$(bash "$ROOT/examples/found-rivermouth.sh")"',
};
