export type InputType = 'text' | 'date' | 'time' | 'number';

/** The attributes of an input whose type is a variable. Preact's types accept a choice of types only beside an explicit `list`. */
export const ofType = (type: InputType) => ({ type, list: undefined });
