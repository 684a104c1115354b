package doctor

import (
	"cmp"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"gongzhi/internal/procedure/plaintext"
)

const (
	hidden    = "***"
	maxDetail = 400 // characters; a provider may answer with a whole page
)

var (
	userInfo = regexp.MustCompile(`(//|「)[^\s/:@「」]*:[^\s「」]*@`)
	query    = regexp.MustCompile(`(//[^\s?"]*\?)[^\s"」：，）]+`)
)

// withoutCredentials hides the password and the query of every address in a text.
func withoutCredentials(text string) string {
	return query.ReplaceAllString(userInfo.ReplaceAllString(text, "${1}"+hidden+"@"), "${1}"+hidden)
}

// redactError returns an error's text on one line, cut to maxDetail, and without secrets, which a
// remote server may echo.
func redactError(err error, secrets []string) string {
	text := err.Error()
	for _, s := range slices.SortedFunc(slices.Values(secrets), func(a, b string) int {
		return cmp.Compare(len(b), len(a))
	}) {
		if s != "" {
			text = strings.NewReplacer(s, hidden, url.QueryEscape(s), hidden).Replace(text)
		}
	}

	words := strings.FieldsFunc(withoutCredentials(text), func(r rune) bool {
		return unicode.IsSpace(r) || unicode.IsControl(r)
	})
	return plaintext.Excerpt(strings.Join(words, " "), maxDetail)
}

// SplitURLSecrets returns the printable part of a URL, and its passwords. ok is false if the URL is malformed or the
// two cannot be told apart, as with a password that has an unescaped / or # in it. Then neither the URL nor an error
// about it may be printed.
func SplitURLSecrets(text string) (public string, secrets []string, ok bool) {
	u, err := url.Parse(text)
	if err != nil || u.Opaque != "" || u.Scheme == "" {
		return "", nil, false
	}

	misplaced := strings.Contains(u.Path+u.Fragment, "@") && u.Scheme != "file"
	for parameter := range strings.SplitSeq(u.RawQuery, "&") {
		name, _, _ := strings.Cut(parameter, "=")
		misplaced = misplaced || strings.Contains(name, "@") || (u.Path == "" && strings.Contains(parameter, "@"))
	}

	if misplaced {
		return "", nil, false
	}
	password, _ := u.User.Password()
	public = u.Scheme + "://" + u.Host + u.Path
	if endpoint, err := url.Parse(u.Query().Get("endpoint")); err == nil && endpoint.Host != "" {
		public += "，在 " + endpoint.Host
	}

	return public, []string{password, u.Query().Get("password"), u.Query().Get("sslpassword")}, true
}
