import { expect, it } from "vitest";
import { reachOf } from "./address";

it.each([
  ["http://127.0.0.1:8080/bs", "loopback"],
  ["http://localhost/bs", "loopback"],
  ["http://[::1]:8080/", "loopback"],
  ["http://10.2.3.4/", "private"],
  ["http://172.31.0.1/", "private"],
  ["http://192.168.1.20:8080/", "private"],
  ["http://[fd00::1]/", "private"],
  ["http://gongzhi/", "private"],
  ["http://gongzhi.local/", "private"],
  ["http://172.32.0.1/", "public"],
  ["https://10.example.cn/", "public"],
  ["https://[2001:db8::1]/", "public"],
])("%s is %s", (address, reach) => {
  expect(reachOf(address)).toBe(reach);
});
