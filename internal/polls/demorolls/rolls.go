// Package demorolls has the invented rolls of the demonstration, which tests use too. Begin with [TingyuRoll].
package demorolls

import (
	"fmt"
	"strconv"

	"gongzhi/internal/polls/ballot"
	"gongzhi/rules"
)

// TingyuRoll returns the voter list of the demo's housing estate 听雨花园: 100 homes of 80.00 m² with 87 voters. The
// developer votes for ten homes (one is sold but not delivered), one buyer has five, and 85 have a voter each, among
// them a married couple and a minor.
func TingyuRoll() []ballot.Line {
	const five = "K003"
	special := map[string]string{ // code: buyer
		"1-1-101": "K001", "1-1-102": "K002",
		"1-1-201": five, "1-2-301": five, "2-1-301": five, "2-1-401": five, "2-2-501": five,
		"3-1-302": "K044", "4-2-101": "K052",
	}

	taken := map[string]bool{}
	for _, key := range special {
		taken[key] = true
	}

	var lines []ballot.Line
	next, people := 0, map[string]int{}
	for i, home := range generateHomes(4, 2, 6, 2)[:91] {
		key := special[home.Code]
		for key == "" || (special[home.Code] == "" && taken[key]) {
			next++
			key = fmt.Sprintf("K%03d", next)
		}

		if _, known := people[key]; !known {
			people[key] = i
		}
		home.Buyer = key

		home.Owners = []ballot.Owner{inventOwner(people[key])}
		home.Contact = inventTelephone(people[key])
		home.Delivered = home.Code != "4-2-101"
		switch home.Code {
		case "1-1-102": // spouses, who chose one of them
			home.Owners = []ballot.Owner{inventOwner(people[key]), inventOwner(200)}
			home.Owners[0].Num, home.Owners[0].Den = 1, 2
			home.Owners[1].Num, home.Owners[1].Den = 1, 2
			home.Voter = home.Owners[1].Name
		case "3-1-302": // a minor
			home.Guardian = inventOwner(201).Name
		}

		lines = append(lines, home)
	}

	for _, home := range generateHomes(1, 1, 5, 2)[:9] {
		home.Code, home.Building = "5"+home.Code[1:], "5"
		home.Owners = []ballot.Owner{{Name: "示例-听雨置业公司", ID: "91990101MA0000000X"}}
		home.Buyer = "DEV"
		home.Developer = true
		home.Contact = inventTelephone(202)
		lines = append(lines, home)
	}

	for i := range lines {
		lines[i].Use = rules.Residential
		lines[i].Area = 8000
		lines[i].AreaSource = "register"
	}
	return lines
}

// HuaiyinHouseholds is the roll of the 1,640 households of 槐荫社区. Its last two buildings are so small that their
// turnout is shown only together.
func HuaiyinHouseholds() []ballot.Line {
	lines := generateHomes(40, 2, 5, 4)
	for i, n := range []int{24, 9, 7} {
		for _, home := range generateHomes(1, 1, 6, 4)[:n] {
			home.Building = strconv.Itoa(41 + i)
			home.Code = home.Building + home.Code[1:]
			lines = append(lines, home)
		}
	}
	for i := range lines {
		lines[i].Owners = []ballot.Owner{inventOwner(i)}
		lines[i].Contact = inventTelephone(i)
	}
	return lines
}

// generateHomes returns the units of buildings 1, 2 … with the given stairs, floors and rooms per floor, in order.
func generateHomes(buildings, stairs, floors, rooms int) []ballot.Line {
	var lines []ballot.Line
	for b := 1; b <= buildings; b++ {
		for s := 1; s <= stairs; s++ {
			for f := 1; f <= floors; f++ {
				for r := 1; r <= rooms; r++ {
					room := fmt.Sprintf("%d%02d", f, r)
					lines = append(lines, ballot.Line{
						Code:     fmt.Sprintf("%d-%d-%s", b, s, room),
						Building: strconv.Itoa(b),
						Stair:    strconv.Itoa(s),
						Floor:    strconv.Itoa(f),
						Room:     room,
					})
				}
			}
		}
	}
	return lines
}

// surnames are the first of 百家姓.
var surnames = []rune("赵钱孙李周吴郑王冯陈褚卫蒋沈韩杨朱秦尤许何吕施张孔曹严华金魏陶姜戚谢邹喻柏水窦章云苏潘葛奚范彭郎鲁韦昌马苗凤花方俞任袁柳")

func inventOwner(i int) ballot.Owner {
	return ballot.Owner{
		Name: fmt.Sprintf("示例-%c%s", surnames[i%len(surnames)], chineseNumeral(i/len(surnames)+1)),
		ID:   fmt.Sprintf("990101********%04d", i+1),
	}
}

func inventTelephone(i int) string { return fmt.Sprintf("000-0000-%04d", i+1) }

// chineseNumeral returns n, from 1 to 99, in Chinese numerals.
func chineseNumeral(n int) string {
	digit := []rune("〇一二三四五六七八九")
	text := ""
	if n >= 20 {
		text = string(digit[n/10])
	}
	if n >= 10 {
		text += "十"
	}
	if n%10 > 0 {
		text += string(digit[n%10])
	}
	return text
}
