const numbers = [
  ["110", "报警"],
  ["119", "火警"],
  ["120", "急救"],
];

/** Shows the emergency phone numbers, because a report takes hours at best to be handled. */
export function Danger() {
  return (
    <div className="r-danger">
      <p>
        <strong>如遇危险，请先拨打电话</strong>
      </p>
      <div className="r-row">
        {numbers.map(([number, name]) => (
          <a key={number} className="r-call" href={`tel:${number}`}>
            <strong>{number}</strong> {name}
          </a>
        ))}
      </div>
    </div>
  );
}
