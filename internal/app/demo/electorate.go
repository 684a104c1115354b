package demo

import (
	"bytes"
	"encoding/csv"
	"fmt"

	"gongzhi/internal/elections/election"
	"gongzhi/internal/elections/electorate"
	"gongzhi/internal/procedure"
)

// PersonNumber returns a valid identity number (GB 11643) in the fictional region 990101. born is
// YYYYMMDD; n is below 1000.
func PersonNumber(born string, n int) string {
	text, sum := fmt.Sprintf("990101%s%03d", born, n), 0
	for i, r := range text {
		sum += int(r-'0') * (1 << (len(text) - i) % 11)
	}
	return text + "10X98765432"[sum%11:sum%11+1]
}

// inventResident returns the name and identity number of a community's n-th invented resident.
func inventResident(community string, n int) (name, number string) {
	const surnames, first, second = "陈林周吴郑王冯褚卫蒋沈韩杨朱秦尤许何吕施", "安平原桦兰宁成亮和文",
		"明芳强丽军敏伟静磊燕"
	pick := func(of string, i int) string { r := []rune(of); return string(r[i%len(r)]) }
	name = "示例-" + pick(surnames, n) + pick(first, n/20) + pick(second, n/200)
	return name, PersonNumber(
		fmt.Sprintf("%d%02d%02d", 1940+n%60, 1+n/60%12, 1+5*int(community[1]-'0')+int(community[3]-'0')), n%1000,
	)
}

// rollFile returns a CSV roll of r.voters voters plus one person who is a day too young. A non-empty guest is the first
// voter's community.
func (r *communityElection) rollFile(guest string) ([]byte, error) {
	var out bytes.Buffer
	rows := [][]string{
		{"姓名", "身份证号", "居民小组", "楼栋", "单元", "房号", "类别", "是否登记"},
		{"示例-吴小满", PersonNumber("20081123", 1), "1组", "1", "1", "101", "本地户籍", "是"},
	}

	for n := range int(r.voters) {
		of := r.form.Community
		if n == 0 && guest != "" {
			of = guest
		}
		name, number := inventResident(of, n)
		rows = append(rows, []string{
			name,
			number,
			fmt.Sprintf("%d组", 1+n/60),
			fmt.Sprint(1 + n/60),
			fmt.Sprint(1 + n/30%2),
			fmt.Sprint(101 + n%30/5*100 + n%5),
			"本地户籍",
			"是",
		})
	}

	if err := csv.NewWriter(&out).WriteAll(rows); err != nil {
		return nil, err
	}
	return out.Bytes(), nil
}

// uploadRoll uploads the roll and checks which entries the server omits or flags. 灯塔's roll gets one
// voter of 潮声 (r.guest).
func (r *communityElection) uploadRoll() error {
	c, err := r.clientFor(r.organiser)
	if err != nil {
		return err
	}

	if r.form.Community == "0202" {
		r.guest = "0201" // whose people elect on the same day
	}
	file, err := r.rollFile(r.guest)
	if err != nil {
		return err
	}

	path := "/elections/" + r.number + "/roll"
	var report struct {
		Good  int64
		Left  []struct{ Name, Why string }
		Twice []struct{ Community string }
	}
	if err := c.Upload(r.ctx, path+"/check", "选民名单.csv", file, nil, &report); err != nil {
		return err
	}

	r.expect("可以列入选民名单的人", report.Good, r.voters)
	r.expect("差一天满 18 周岁的人不列入", len(report.Left), 1)
	r.expect("同时在别的社区名单上的人", len(report.Twice), map[bool]int{true: 1}[r.guest != ""])
	return c.Upload(r.ctx, path, "选民名单.csv", file, map[string]string{"accept": "true"}, new(electorate.Edition))
}

// correctRoll checks that a voter who is on two rolls blocks the roll, and replaces that voter. Without
// r.guest it does nothing.
func (r *communityElection) correctRoll() error {
	if r.guest == "" {
		return nil
	}

	refused := r.answer(r.organiser, election.Objections.Name, procedure.Submit, "")
	r.expect("有人在两个社区的名单上：名单不能确定", refused != nil, true)
	name, number := inventResident(r.form.Community, int(r.voters)+1)

	correction := map[string]any{
		"strike": []string{electorate.FormatNumber(1)},
		"why":    "在潮声社区登记，本社区除名，补登一人",
		"add":    []electorate.Enrolment{{Name: name, ID: number, Group: "1组", Kind: electorate.Local}},
	}

	var v electorate.Edition
	err := r.post(r.organiser, "/elections/"+r.number+"/roll/corrections", correction, &v)
	r.expect("更正以后名单上的人", int64(v.Voters), r.voters)
	return err
}
