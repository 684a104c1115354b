package identity

import (
	"strings"
	"unicode"

	"gongzhi/rules/pattern"
)

var (
	// placeholderName is what people write in a column of names where they name nobody.
	placeholderName = pattern.MustCompile(`^(无人(居住)?|空(户|置|房|关|置房|关房|挂户)?|(已|长期)?出租(房|户)?|租户|租客|闲置|不详|不明|不清楚|未知|未填|未登记|未提供|待(定|补|查|核实|确认|推选)|暂(缺|空|定)|缺|保密|` +
		`业主|产权人|户主|本人|业主本人|户主本人|家属|亲属|代理人|姓名|某某|父亲|母亲|父母|爸爸|妈妈|家长|配偶|妻子|丈夫|儿子|女儿|先生|女士|null|none|nan|na|true|false|是|否|有|x+)$`)
	andOthers = pattern.MustCompile(`等[ ]?[0-9一二三四五六七八九十两几多]*[ ]?[人位户名]$`)
)

// IsPlaceholderName reports whether a text in a column of names names nobody, such as 空置, 不详, 业主 or a
// text without letters.
func IsPlaceholderName(name string) bool {
	return placeholderName.MatchString(FoldName(name)) || (name != "" && !strings.ContainsFunc(name, unicode.IsLetter))
}

// EndsInAndOthers reports whether a name ends in "and others": 张三等2人.
func EndsInAndOthers(name string) bool { return andOthers.MatchString(name) }
