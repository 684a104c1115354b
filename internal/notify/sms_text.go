package notify

import (
	"regexp"
	"strings"

	"golang.org/x/text/width"

	"gongzhi/internal/procedure/plaintext"
)

// An SMS arrives under the platform's sender name, which Chinese SMS show in brackets, but it quotes titles that any
// resident may have typed. To prevent phishing, this file removes such brackets and all web addresses from the values
// in an SMS. What an administrator wrote in the template itself stays.

const (
	topLevelDomain = `(?:[a-z]{2,}|中国|中國|公司|网络|网址|政务|公益)`
	// addressTail is the port and path of an address: printable ASCII up to a closing bracket.
	addressTail = `(?:[:/?#][!-(*-~]*)?`
)

// webAddress matches an address with a scheme, an IPv4 address and a host name. Browsers read a Chinese full stop
// in a host as a dot.
var webAddress = regexp.MustCompile(`(?i)[a-z][a-z0-9+]*[:：]//[!-(*-~]*` + `|\d{1,3}(?:[.。]\d{1,3}){3}` +
	addressTail + `|(?:[a-z0-9-]+(?:[.。][a-z0-9-]+)*(?:。[a-z]{2,}|\.` + topLevelDomain + `)|(?:\.` + topLevelDomain +
	`)+)` + addressTail)

// cleanForSMS replaces web addresses by （网址略） and signature brackets by （）, drops invisible characters and
// narrows wide letters.
func cleanForSMS(text string) string {
	text = strings.Map(func(r rune) rune {
		switch {
		case plaintext.IsInvisible(r):
			return -1
		case strings.ContainsRune("【〖〘〚︻︗[［", r):
			return '（'
		case strings.ContainsRune("】〗〙〛︼︘]］", r):
			return '）'
		case r == '｡':
			return '。'
		case r >= '－' && r <= '９', r >= 'Ａ' && r <= 'Ｚ', r >= 'ａ' && r <= 'ｚ':
			// with the full-width dot and slash
			return width.LookupRune(r).Narrow()
		}
		return r
	}, text)
	return webAddress.ReplaceAllLiteralString(text, "（网址略）")
}

// cleanForSMS returns the fields with every text that a user may have typed made fit for an SMS.
func (f Fields) cleanForSMS() Fields {
	for _, text := range []*string{
		&f.Name, &f.For, &f.Title, &f.Task, &f.Subject, &f.Who, &f.From, &f.Remark, &f.Building,
	} {
		*text = cleanForSMS(*text)
	}
	items := f.Items
	f.Items = nil
	for _, item := range items {
		f.Items = append(f.Items, item.cleanForSMS())
	}
	return f
}
