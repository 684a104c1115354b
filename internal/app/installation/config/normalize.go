package config

import (
	"cmp"
	"net/url"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"golang.org/x/text/width"
)

// normalize rewrites values that can be understood in only one way, such as a list with Chinese commas, into the
// form that the parsers read. It leaves passwords, names and paths as they are, and whatever it does not understand
// for Check to refuse.
func (c *Config) normalize() {
	apply := func(rewrite func(string) string, values ...*string) {
		for _, value := range values {
			*value = rewrite(*value)
		}
	}

	apply(NormalizeListen, &c.Listen, &c.MetricsListen)
	apply(normalizeAddress, &c.PublicURL, &c.TemporalAddress, &c.TemporalUIURL, &c.SMTPAddress, &c.SMTPHello,
		&c.SMS.URL, &c.OIDC.Issuer, &c.Workplace.API, &c.Workplace.OldAPI, &c.Workplace.Authorize)
	apply(normalizeList, &c.TrustedProxies, &c.WebhookHosts, &c.FrameOrigins, &c.Proxy.Except, &c.BallotKey,
		&c.PayloadKey)
	apply(normalizeSwitch, &c.PlainHTTP, &c.TemporalSearch, &c.WorkerVersions, &c.TemporalAccess.TLS, &c.OIDC.Create)
	apply(normalizeChoice, &c.SMTPTLS, &c.SMS.Provider, &c.Workplace.Vendor)
	apply(toHalfWidth, &c.Backup.At, &c.Workplace.AgentID)
	apply(withoutUnit("天"), &c.RecordDays, &c.PrivateDays, &c.PhoneDays, &c.RollDays)
	apply(withoutUnit("份"), &c.Backup.Keep)
	apply(withoutUnit("小时"), &c.Backup.AlertHours)
	apply(withoutUnit("封"), &c.SMTPPace)
	apply(withoutUnit("次"), &c.Workplace.MonthlyCalls)
	c.Witnesses = separateItems(c.Witnesses, looksLikeWitness)

	c.NoticeNumbers = separateItems(strings.ReplaceAll(c.NoticeNumbers, "＝", "="), func(item string) bool {
		return strings.Contains(item, "=")
	})
	if !strings.ContainsAny(c.Proxy.URL, "@＠") { // a password must stay as it is
		c.Proxy.URL = normalizeAddress(c.Proxy.URL)
	}
	if filepath.IsAbs(c.BlobURL) {
		c.BlobURL = (&url.URL{Scheme: "file", Path: c.BlobURL}).String()
	}
}

// toHalfWidth converts full-width letters, digits and signs, and removes spaces and quotation marks around the text.
func toHalfWidth(text string) string {
	return strings.TrimFunc(width.Fold.String(text), func(r rune) bool {
		return unicode.IsSpace(r) || unicode.Is(unicode.Quotation_Mark, r)
	})
}

// normalizeAddress is toHalfWidth for host names and URLs, in which a Chinese full stop is a dot.
func normalizeAddress(text string) string { return strings.ReplaceAll(toHalfWidth(text), "。", ".") }

// NormalizeListen normalizes an address to listen on. A port alone is that port on the loopback address.
func NormalizeListen(text string) string {
	address := normalizeAddress(text)
	if _, err := strconv.ParseUint(address, 10, 16); err == nil {
		return "127.0.0.1:" + address
	}
	return address
}

func isSeparator(r rune) bool { return strings.ContainsRune(",，、;；\n", r) }

// normalizeList joins with commas the items of a list in which no item can contain a separator or a space.
func normalizeList(text string) string {
	return strings.Join(strings.FieldsFunc(normalizeAddress(text), func(r rune) bool {
		return isSeparator(r) || unicode.IsSpace(r)
	}), ",")
}

// separateItems replaces other separators by commas in a list whose items may contain them, as a folder's name may. A
// part between two commas is divided only if isItem accepts every piece.
func separateItems(text string, isItem func(string) bool) string {
	var items []string
	for _, part := range splitAtCommas(text) {
		pieces := splitAtCommas(strings.Join(strings.FieldsFunc(part, isSeparator), ","))
		if slices.ContainsFunc(pieces, func(piece string) bool { return !isItem(piece) }) {
			pieces = []string{part}
		}
		items = append(items, pieces...)
	}
	return strings.Join(items, ",")
}

// splitAtCommas returns the trimmed items of a list, without empty ones.
func splitAtCommas(text string) (items []string) {
	for item := range strings.SplitSeq(text, ",") {
		if item = strings.TrimSpace(item); item != "" {
			items = append(items, item)
		}
	}
	return items
}

// normalizeSwitch returns "yes" for a word that means on, "" for one that means off, and any other text unchanged.
func normalizeSwitch(text string) string {
	switch strings.ToLower(toHalfWidth(text)) {
	case "yes", "true", "on", "1", "是":
		return "yes"
	case "no", "false", "off", "0", "否", "":
		return ""
	}
	return text
}

// normalizeChoice returns the code of a vendor or of a kind of encryption, which may be given in capitals
// or by its usual name.
func normalizeChoice(text string) string {
	choice := strings.ToLower(toHalfWidth(text))
	codes := map[string]string{
		"企业微信":   "wecom",
		"钉钉":     "dingtalk",
		"阿里云":    "aliyun",
		"移动云mas": "mas",
		"ssl":    "tls",
	}
	return cmp.Or(codes[choice], choice)
}

// withoutUnit returns a function that normalizes a number which may be followed by unit.
func withoutUnit(unit string) func(string) string {
	return func(text string) string {
		number := toHalfWidth(text)
		return cmp.Or(strings.TrimSpace(strings.TrimSuffix(number, unit)), number)
	}
}
