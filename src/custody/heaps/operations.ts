// Recovery (R) and disposal (D) operations, numbered as in Annexes I and II of the Waste Framework Directive, 2008/98/EC.
export const OPERATIONS = [
  'R1', 'R2', 'R3', 'R4', 'R5', 'R6', 'R7', 'R8', 'R9', 'R10', 'R11', 'R12', 'R13',
  'D1', 'D2', 'D3', 'D4', 'D5', 'D6', 'D7', 'D8', 'D9', 'D10', 'D11', 'D12', 'D13', 'D14', 'D15',
] as const;
export type Operation = (typeof OPERATIONS)[number];
