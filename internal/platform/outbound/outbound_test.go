package outbound

import (
	"context"
	"errors"
	"net/netip"
	"net/url"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestAProxyIsWrittenAsOperatorsWriteIt(t *testing.T) {
	t.Parallel()
	for text, address := range map[string]string{
		"http://proxy.example:3128/":                "proxy.example:3128",
		" proxy.example:3128":                       "proxy.example:3128",
		"http://proxy.example":                      "proxy.example:80",
		"socks5://proxy.example":                    "proxy.example:1080",
		"HTTP://user:hunter2%40@proxy.example:8080": "proxy.example:8080",
		"ftp://proxy.example":                       "",
		"http://":                                   "",
		"proxy.example：3128":                        "",
		"http://proxy.example:99999":                "",
		"a.example,b.example":                       "",
		"http://proxy.example/proxy.pac":            "",
		"http://user:hunter2#@proxy.example":        "",
	} {
		p := Proxy{URL: text}
		require.Equal(t, address, p.Address(), text)
		require.Equal(t, address == "", p.Check() != nil, text)
	}
	require.NoError(t, Proxy{}.Check())
}

// Nothing connects in this test: it only asks for the way, with a DNS of its own.
func TestWhichRequestsGoThroughTheProxy(t *testing.T) {
	t.Parallel()
	inner, lookups := netip.MustParseAddr("10.1.2.3"), map[string]int{}
	book := &addressBook{
		resolve: func(_ context.Context, _, host string) ([]netip.Addr, error) {
			lookups[host]++
			if host == "inner.example" {
				return []netip.Addr{inner}, nil
			}
			return nil, errors.New("no such host")
		},
	}
	refuse := func(netip.Addr) error { return errors.New("not permitted") }
	for _, c := range []struct {
		host, except string
		permit       func(netip.Addr) error
		way          string
	}{
		{"outer.example", "", refuse, "proxy"},
		{"inner.example", "", nil, "direct"},
		{"10.1.2.3", "", nil, "direct"},
		{"127.0.0.1", "other.example", nil, "direct"},
		{"outer.example", "other.example，outer.example", nil, "direct"},
		{"10.1.2.3", "10.1.2.0/24", nil, "direct"},
		{"inner.example", "localhost", nil, "proxy"},
		{"inner.example", "localhost", refuse, "refused"},
		{"10.1.2.3", "localhost", refuse, "refused"},
	} {
		p := Proxy{URL: "proxy.example:3128", Except: c.except}
		through, err := p.chooseProxy(&url.URL{Scheme: "https", Host: c.host}, book, c.permit)
		require.Equal(t, []bool{c.way == "proxy", c.way == "refused"}, []bool{through != nil, err != nil}, "%+v", c)
	}
	require.Equal(t, map[string]int{"outer.example": 1, "inner.example": 1}, lookups)

	_, err := Proxy{URL: "ftp://proxy.example"}.chooseProxy(&url.URL{Scheme: "https", Host: "outer.example"}, book, nil)
	require.ErrorIs(t, err, errMalformed, "a mistake in the setting does not send requests directly")
}
