import type { VoteReceipt } from "../api/types";
import { longMoment } from "../lib/dates";
import { drawQr } from "../lib/qr";
import { channelLabels, choiceLabels, groupedCode } from "../lib/votes";

const width = 720;
const margin = 48;
const family = '-apple-system, "PingFang SC", "Microsoft YaHei", "Noto Sans CJK SC", sans-serif';

interface Row {
  text: string;
  px: number;
  bold?: boolean;
  quiet?: boolean;
}

/** Draws a receipt as a picture: a phone keeps it among its photos, and anybody can look at it. */
export function drawReceipt(receipt: VoteReceipt, title: string): Promise<Blob> {
  const canvas = document.createElement("canvas");
  const pen = canvas.getContext("2d");
  if (!pen) {
    return Promise.reject(new Error("no canvas"));
  }
  const above = wrapped(pen, [
    { text: "表决回执", px: 30, quiet: true },
    { text: title, px: 36, bold: true },
    { text: `您的票：${choiceLabels[receipt.choice]}（${channelLabels[receipt.channel]}）`, px: 44, bold: true },
    { text: `${longMoment(receipt.at)} 收到`, px: 28 },
    { text: `投票记录第 ${receipt.index + 1} 条`, px: 28 },
    { text: "回执号", px: 28, quiet: true },
    { text: groupedCode(receipt.tracker), px: 42, bold: true },
  ]);
  const below = wrapped(pen, [
    { text: "扫描二维码或在表决公示页输入回执号，可随时查验该票。", px: 26 },
    { text: "回执上写有您的选择，请妥善保管。", px: 26, quiet: true },
  ]);
  const height = (rows: Row[]) => rows.reduce((sum, r) => sum + r.px * 1.6, 0);
  const qr = drawQr(receipt.link);
  const module = Math.floor(400 / qr.size); // whole pixels: no seams between the modules
  canvas.width = width;
  canvas.height = Math.ceil(2 * margin + height(above) + qr.size * module + height(below));
  pen.fillStyle = "#fff";
  pen.fillRect(0, 0, width, canvas.height);
  pen.fillStyle = "#12565c";
  pen.fillRect(0, 0, width, 12);
  pen.textBaseline = "middle";
  let y = margin;
  const write = (rows: Row[]) => {
    for (const row of rows) {
      pen.font = font(row);
      pen.fillStyle = row.quiet ? "#4a5457" : "#1c2426";
      pen.fillText(row.text, margin, y + row.px * 0.8);
      y += row.px * 1.6;
    }
  };
  write(above);
  pen.save();
  pen.translate((width - qr.size * module) / 2, y);
  pen.scale(module, module);
  pen.fillStyle = "#000";
  pen.fill(new Path2D(qr.path));
  pen.restore();
  y += qr.size * module;
  write(below);
  return new Promise((resolve, reject) => {
    canvas.toBlob((blob) => (blob ? resolve(blob) : reject(new Error("no picture"))), "image/png");
  });
}

const font = (r: Row) => `${r.bold ? 700 : 400} ${r.px}px ${family}`;

/** Breaks rows that are longer than the picture is wide. */
function wrapped(pen: CanvasRenderingContext2D, rows: Row[]): Row[] {
  return rows.flatMap((row) => {
    pen.font = font(row);
    const lines: string[] = [];
    let line = "";
    for (const c of row.text) {
      if (pen.measureText(line + c).width > width - 2 * margin) {
        lines.push(line);
        line = "";
      }
      line += c;
    }
    return [...lines, line].map((text) => ({ ...row, text }));
  });
}
