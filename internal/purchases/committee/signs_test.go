package committee

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/test/filetest"
)

func wordFile(t *testing.T, creator, editor, text string) File {
	t.Helper()
	core := `<cp:coreProperties xmlns:cp="c" xmlns:dc="d"><dc:title>` + text + `</dc:title><dc:creator>` + creator +
		`</dc:creator><cp:lastModifiedBy>` + editor + `</cp:lastModifiedBy></cp:coreProperties>`
	return Examine("响应.docx", filetest.Zip(t, map[string]string{"docProps/core.xml": core}))
}

func TestSigns(t *testing.T) {
	t.Parallel()
	long := strings.Repeat("每天上门送餐两次", 4)
	template := Template{Text: "需求：" + strings.Repeat("为独居老人助浴助餐", 4), Files: []File{wordFile(t, "街道小王", "街道小王", "格式")}}
	files := func(f ...File) Bid { return Bid{Files: f} }
	pdf := Examine("响应.pdf", []byte("%PDF-1.4\n<</Author <FEFF5F204E09>>>"))
	for name, c := range map[string]struct {
		bids []Bid
		want string
	}{
		"nothing in common": {
			[]Bid{{Contact: "张三", Phone: "13800000001"}, {Contact: "李四", Phone: "13800000002"}, {}},
			"",
		},
		"one contact":      {[]Bid{{Contact: "张三"}, {Contact: "李四"}, {Contact: "张 三"}}, "甲、丙的联系人均为张三"},
		"one phone":        {[]Bid{{Phone: "138 0000 0001"}, {Phone: "+86 1380000000１"}}, "甲、乙登记的电话相同"},
		"one mail":         {[]Bid{{Mail: "A@example.cn"}, {Mail: "a@example.cn"}}, "甲、乙登记的邮箱相同"},
		"one text":         {[]Bid{{Statement: long}, {Statement: long + "。"}}, "甲、乙填写的说明相同"},
		"a set phrase":     {[]Bid{{Statement: "详见文件"}, {Statement: "详见文件"}}, ""},
		"the buyer's text": {[]Bid{{Statement: template.Text}, {Statement: template.Text}}, ""},
		"one file": {
			[]Bid{files(Examine("一.txt", []byte("方案"))), files(Examine("二.txt", []byte("方案")))},
			"甲、乙递交了内容完全相同的文件：一.txt",
		},
		"one's own file twice": {[]Bid{files(pdf, pdf), {}}, ""},
		"the buyer's file":     {[]Bid{files(template.Files...), files(template.Files...)}, ""},
		"its form filled in": {
			[]Bid{files(wordFile(t, "街道小王", "张三", "一")), files(wordFile(t, "街道小王", "李四", "二"))},
			"",
		},
		"one author": {[]Bid{files(wordFile(t, "街道小王", "张三", "一")), files(pdf)}, "甲、乙的文件属性中作者相同：张三"},
		"a computer's own name": {
			[]Bid{files(wordFile(t, "Administrator", "", "一")), files(wordFile(t, "Administrator", "", "二"))},
			"",
		},
		"equal steps": {
			[]Bid{{Price: 940_00}, {Price: 900_00}, {Price: 920_00}, {Price: 960_00}},
			"乙、丙、甲、丁递交的报价呈等差：900.00、920.00、940.00、960.00 元",
		},
		"equal ratios": {
			[]Bid{{Price: 100_00}, {Price: 110_00}, {Price: 121_00}},
			"甲、乙、丙递交的报价呈等比：100.00、110.00、121.00 元",
		},
		"other prices":      {[]Bid{{Price: 900_00}, {Price: 920_00}, {Price: 941_00}}, ""},
		"all at the budget": {[]Bid{{Price: 900_00}, {Price: 900_00}, {Price: 900_00}}, ""},
	} {
		for i := range c.bids {
			c.bids[i].Label = string([]rune("甲乙丙丁")[i])
		}
		var texts []string
		for _, s := range Signs(c.bids, template) {
			texts = append(texts, s.Text)
		}
		require.Equal(t, c.want, strings.Join(texts, "\n"), name)
	}
}
