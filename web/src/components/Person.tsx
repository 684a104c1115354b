import "./person.css";

const tints = 4;

/** The initial of a person in a circle. A name always has the same tint. Without a name the circle is empty and grey. */
export function Avatar({ name, size = "small" }: { name?: string; size?: "small" | "large" }) {
  const letters = [...(name ?? "").replace(/^示例-/, "")];
  const tint = name ? letters.reduce((sum, letter) => sum + letter.charCodeAt(0), 0) % tints : "none";
  return <span className={`avatar avatar-${size} avatar-${tint}`} data-initial={letters[0] ?? "?"} aria-hidden />;
}

/** A person in one line: avatar, name and unit. */
export function Person({ name, unit }: { name: string; unit?: string }) {
  return (
    <span className="person">
      <Avatar name={name} />
      <span className="person-name">{name}</span>
      {unit && <span className="person-unit">{unit}</span>}
    </span>
  );
}
