/** Whether the person has asked their system for less motion. Then nothing plays until they ask for it. */
export const prefersStill = (): boolean =>
  typeof matchMedia === 'function' && matchMedia('(prefers-reduced-motion: reduce)').matches;
