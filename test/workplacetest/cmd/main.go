// Command cmd serves a local stand-in for 企业微信 or 钉钉, to try the product without a vendor:
//
//	go run ./test/workplacetest/cmd -vendor dingtalk
package main

import (
	"flag"
	"fmt"
	"log"
	"net"
	"net/http"
	"net/url"
	"strings"
	"time"

	"gongzhi/test/workplacetest"
)

func main() {
	vendor := flag.String("vendor", workplacetest.WeCom, "wecom（企业微信）或者 dingtalk（钉钉）")
	listen := flag.String("listen", "127.0.0.1:8090", "监听的地址")
	product := flag.String("product", "http://127.0.0.1:8080", "共治的地址")
	more := flag.Int("more", 0, "通讯录里再编多少人")
	flag.Parse()
	target, err := url.Parse(*product)
	if err != nil || target.Host == "" || (*vendor != workplacetest.WeCom && *vendor != workplacetest.DingTalk) {
		log.Fatal("-vendor 应是 wecom 或者 dingtalk，-product 应写作 http://127.0.0.1:8080")
	}

	l, err := net.Listen("tcp", *listen)
	if err != nil {
		log.Fatal(err)
	}
	s := workplacetest.New(*vendor, time.Now, members(*more)...) //gongzhi:wallclock this is the composition root
	s.With(func(st *workplacetest.State) { st.PerSecond = 20 })

	fmt.Printf(`# 用这些设置启动共治：
export GONGZHI_PUBLIC_URL=%s GONGZHI_WORKPLACE=%s GONGZHI_WORKPLACE_API_URL=http://%s
export GONGZHI_WORKPLACE_CORP_ID=%s GONGZHI_WORKPLACE_AGENT_ID=%d GONGZHI_WORKPLACE_CLIENT_ID=%s GONGZHI_WORKPLACE_SECRET=%s
# 每个人收到了什么：http://%[3]s/mock/
# 从那一页打开的共治经过本程序转发，登录凭证由它代替手机上的应用提供。不用浏览器的：GET /mock/code?account=账号
`, *product, *vendor, l.Addr(), workplacetest.CorpID, workplacetest.AgentID, workplacetest.ClientID,
		workplacetest.Secret)
	log.Fatal((&http.Server{Handler: s.Phone(target), ReadHeaderTimeout: time.Minute}).Serve(l))
}

// members returns some people of the demonstration, some whom it does not have, and n made-up ones.
func members(n int) (list []workplacetest.Member) {
	add := func(account, name, departments, title string) {
		list = append(list, workplacetest.Member{
			Account:     account,
			Name:        "示例-" + name,
			Title:       title,
			Departments: strings.Split(departments, ";"),
			Phone:       fmt.Sprintf("1380000%04d", len(list)+1),
			Closed:      account == "LiKai",
		})
	}

	add("SunYi", "孙一", "区统计局", "科员")
	add("LiJu", "李局", "区统计局", "局长")
	add("QianEr", "钱二", "区委社会工作部/基层治理科", "科员")
	add("XuMing", "徐明", "区委社会工作部/基层治理科", "科员")
	add("ZhangCai", "张财", "区财政局", "科长")
	add("JinJie", "金街", "梧桐里街道/党政办;梧桐里街道/槐荫社区", "科员")
	add("XinRen", "新人", "梧桐里街道/槐荫社区", "社区主任")
	add("WuZhi", "无职", "梧桐里街道/槐荫社区", "")
	add("HouQin", "后勤", "机关食堂", "厨师")
	add("LiKai", "离开", "区统计局", "科员")

	communities := []string{"梧桐里街道/槐荫社区", "梧桐里街道/石榴巷社区", "梧桐里街道/听雨社区", "望潮街道/潮声社区", "望潮街道/灯塔社区"}
	for i := range n {
		add(
			fmt.Sprintf("m%04d", i),
			fmt.Sprintf("网格%c%c", '木'+rune(i/50), '木'+rune(i%50)),
			fmt.Sprintf("%s/第%d网格", communities[i%5], i/75+1),
			"网格员",
		)
	}

	return list
}
