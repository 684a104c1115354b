import { Input, Radio } from "antd";
import type { Sign } from "./api";

interface Props {
  found: Sign[];
  decided: Sign[];
  /** How the form takes a bidder out. */
  strike: string;
  onChange: (decided: Sign[]) => void;
}

const decisions = [
  { value: "cleared", label: "不构成串通" },
  { value: "colluded", label: "认定串通" },
];

/** The signs of collusion that the server has found, each with the committee's decision. */
export function Signs({ found, decided, strike, onChange }: Props) {
  return (
    <ul>
      {found.map(({ key, text }) => {
        const own = decided.find((s) => s.key === key);
        const set = (values: Partial<Sign>) =>
          onChange([...decided.filter((s) => s !== own), { ...own, key, ...values }]);
        return (
          <li key={key} className="row eval-item">
            <p className="eval-line eval-note">{text}</p>
            <Radio.Group
              name={key}
              aria-label={`认定：${text}`}
              options={decisions}
              value={own?.decision}
              onChange={(e) => set({ decision: e.target.value })}
            />
            <Input
              className="eval-text"
              aria-label={`理由：${text}`}
              placeholder="认定理由"
              maxLength={500}
              value={own?.reason}
              onChange={(e) => set({ reason: e.target.value })}
            />
            {own?.decision === "colluded" && <p className="eval-line muted">对参与串通的各方，请{strike}。</p>}
          </li>
        );
      })}
    </ul>
  );
}
