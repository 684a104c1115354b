import type { Point } from "./geometry";
import type { Line } from "./layout";

/** Returns the triangle at the end of a line. */
function arrowOf(corners: Point[]): string {
  const [before, tip] = corners.slice(-2);
  if (!before || !tip) {
    return "";
  }
  const [dx, dy] = [Math.sign(tip.x - before.x), Math.sign(tip.y - before.y)];
  const [x, y] = [tip.x - 7 * dx, tip.y - 7 * dy];
  return `${tip.x},${tip.y} ${x + 3.5 * dy},${y + 3.5 * dx} ${x - 3.5 * dy},${y - 3.5 * dx}`;
}

/** Draws the lines with their labels. Those that leave the selected step are darker. */
export function Lines({ lines, selected }: { lines: Line[]; selected?: string }) {
  const isSelected = (line: Line) => line.edges.some((e) => e.from === selected);
  // Where lines run together, the last one is seen.
  const weightOf = (line: Line) => 2 * Number(isSelected(line)) + Number(line.taken);
  return (
    <svg className="flow-lines" aria-hidden>
      {[...lines]
        .sort((a, b) => weightOf(a) - weightOf(b))
        .map((line) => {
          // Dashes count from the arrow, so that they coincide where lines run together.
          const points = [...line.corners]
            .reverse()
            .map(({ x, y }) => `${x},${y}`)
            .join(" ");
          const { label } = line;
          return (
            <g
              key={points}
              className={[line.back && "flow-back", line.taken && "flow-taken", isSelected(line) && "flow-leaving"]
                .filter(Boolean)
                .join(" ")}
            >
              <polyline points={points} />
              <polygon points={arrowOf(line.corners)} />
              {label && (
                <text x={label.box.x} y={label.box.y + 12}>
                  {label.text}
                </text>
              )}
            </g>
          );
        })}
    </svg>
  );
}
