import type { ComponentChildren } from 'preact';
import type { Choice } from './choices';

interface Props {
  id: string;
  label: ComponentChildren;
  value: string;
  choices: Choice[];
  needed?: boolean;
  onChoose: (value: string) => void;
}
/** One of several values, with its label beside it. */
export function SelectField({ id, label, value, choices, needed, onChoose }: Props) {
  return (
    <div class="field">
      <label for={id} dir="auto">
        {label}
      </label>
      <select id={id} value={value} required={needed} onChange={(e) => onChoose(e.currentTarget.value)}>
        {choices.map(([code, name]) => (
          <option key={code} value={code}>
            {name}
          </option>
        ))}
      </select>
    </div>
  );
}
