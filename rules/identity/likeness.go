package identity

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"gongzhi/rules/pattern"
)

// This file guesses whether a text in an imported list is a Chinese personal name, or a note such as "vacant".

// surnames are the usual Han surnames of one character, in simplified and, for the most frequent, traditional form.
const surnames = "王李张刘陈杨黄赵吴周徐孙马朱胡郭何林高罗郑梁谢宋唐许邓韩冯曹彭曾肖田董潘袁蔡蒋余于杜叶程魏苏吕丁任卢姚沈钟姜崔谭陆范汪廖石金韦贾夏付方邹熊白" +
	"孟秦邱侯江尹薛闫雷龙黎史陶贺毛段郝顾龚邵万覃武钱戴严莫孔向常汤康易乔赖文施洪辛柯庄云凌古夜宁瑜魁樊兰殷颜倪温牛葛邢安齐伍庞聂章鲁岳翟詹申欧耿" +
	"关焦俞左柳甘祝包尚符舒阮纪梅童毕单季裴霍涂成苗谷盛曲翁冉骆蓝路游靳管柴蒙鲍华喻祁蒲房滕屈饶解牟艾尤阳时穆农司卓吉缪简车项连芦麦褚娄窦戚岑景党" +
	"宫费卜冷晏席卫米柏宗瞿桂全佟应臧闵苟邬边卞姬师和仇栾隋商刁沙荣巫寇桑郎甄丛仲虞敖巩明佘池查麻苑迟邝官封谈匡鞠惠荆乐冀郁胥南班储原栗燕楚鄢劳谌" +
	"奚皮粟冼蔺楼盘满闻位厉伊仝区郜海阚花权强帅屠豆朴盖练廉禹井祖漆巴丰支卿国狄平计索宣晋相初门容敬来扈晁芮都普阙浦戈伏鹿薄邸雍辜羊阿乌母裘亓修邰" +
	"赫杭况那宿鲜印逯隆茹诸战慕危玉银亢嵇公哈湛宾戎勾茅利於呼居揭干但尉冶斯元束檀衣信展阴昝智幸奉植衡富尧闭由萧傅阎占代卯习邴郗郇郏郦鄂酆濮宓逄乜" +
	"庾暴钭咸籍弓牧隗山侴贝昌凤水贲宦寿通终弘广禄殳沃蔚越夔厍融訾空毋养须蒯红竺益桓仰秋钮经糜松蓬贡堵宰扶莘翦闾缑琴伯赏墨谯笪年爱佴言福仉督钦汝法" +
	"粱过忻励竹茆芈荀綦蹇綫种侍仵仪寸刀岩召罕咪思化把忽撒虎买拜铁喇者摆锁丹纳赛闪回脱朵达完么乃佐候保俸傲允兆光其典冒凡刚剧力加勇勒千午卡及双叱台" +
	"同后员呙品哀唯喜嘉图圣坚城堂增声多大奇姒字学宛实宝家密寻尼尾布帖庆库庚底度延开弥归彦律德恩悦才承折拓接揣操改政教斛斜新旷昂昔星春昭晓曼朋望朝" +
	"木本杞杲果枚柒栋校格桐森椿次正步毓永汲沐河油泉波泮洛津浩淡淳清渠源滑潭火灵焉照爨犹玄珠琚瓦生畅登百直真矫磨礼祈神禤秘税稽立竭端笃等类粘系素绍" +
	"继续绳羽翼胜能腾自良芒苍苌英茂荚莱菅营蒿蓟藏藤蚁衷袭西要见角让贵资赤起辉运远迮逢道邗郄部郸酒野鉴钞锡锺镇问陕随雒雪零青靖韶顿风飞香驾骈鱼黑甲" +
	"乙丙張劉陳楊黃趙吳孫馬羅鄭謝許鄧韓馮蕭葉蘇呂盧鍾譚陸範韋賈鄒閻龍賀顧龔萬錢嚴湯賴莊溫蔣區歐鄺關麥藍饒聶衛費龐顏嶽齊喬紀鮑華單畢塗駱繆簡車項連" +
	"竇"

// frequentSurnames is how many at the beginning of surnames are frequent ones.
const frequentSurnames = 200

var compoundSurnames = strings.Fields("欧阳 歐陽 上官 司马 司徒 司空 诸葛 东方 独孤 南宫 夏侯 尉迟 公孙 皇甫 长孙 宇文 慕容 令狐 轩辕 端木 闻人 澹台 申屠 太史 钟离 鲜于 完颜 " +
	"呼延 赫连 淳于 万俟 濮阳 百里 东郭 西门 南门 第五 左丘 拓跋 即墨 相里 叶赫")

var (
	// descriptiveWords are words with which people describe a home or a vacancy where a name should stand.
	descriptiveWords = pattern.MustCompile(`无人|没人|空置|空关|空房|空缺|空岗|缺编|闲置|出租|装修|毛坯|联系|失联|搬|拒绝|不在|在外|外出|国外|外地|住院|不详|不明|未知|未登记|未入住|待定|待补|待聘|` +
		`暂无|暂缺|查无|此人|[原新前]业主|^房东$|门卫|传达|值班|[室部站院馆]$|招录|(老师|主任|书记|先生|女士|师傅|阿姨|大爷|大妈|经理|医生)$|房屋|商铺|门面|车库|仓库|宿舍|物业用房|拆迁|已售|已卖|转让|继承|纠纷|常年|长期|全家|家中|电话|钥匙|敲门|^(已|未|待|无|不)`)
	estateEnding = pattern.MustCompile(
		`(园|苑|庭|府|湾|城|村|里|坊|居|阁|院|区|期|厦|巷|弄|街|路|组团|地块|公寓|广场|山庄)$`,
	)
)

// foldedBareName returns text after FoldName, without a trailing remark in brackets and without the demo prefix 示例.
func foldedBareName(text string) string {
	name, _ := SplitRemark(text)
	return strings.TrimPrefix(FoldName(name), strings.TrimSuffix(demoPrefix, "-"))
}

// IsDescription reports whether a name cell holds a note such as 长期无人 or 装修中, and not a person's or
// organisation's name.
func IsDescription(text string) bool {
	return !organisationEnding.MatchString(text) && !bodyEnding.MatchString(text) &&
		descriptiveWords.MatchString(foldedBareName(text))
}

// LooksLikeName reports whether a text looks like a Han name: two to four characters that begin with a surname and
// are no description.
func LooksLikeName(text string) bool {
	name := foldedBareName(text)
	first, size := utf8.DecodeRuneInString(name)
	length := utf8.RuneCountInString(name)
	if length < 2 || length > 4 || !isHan(first) {
		return false
	}
	if slices.ContainsFunc(compoundSurnames, func(s string) bool { return strings.HasPrefix(name, s) }) {
		return true
	}

	second, _ := utf8.DecodeRuneInString(name[size:])
	frequent := surnames[:frequentSurnames*len("王")]
	if length == 4 { // the surnames of father and mother
		return strings.ContainsRune(frequent, first) && strings.ContainsRune(frequent, second) && !IsDescription(text)
	}

	return strings.ContainsRune(surnames, first) && !IsDescription(text)
}

// IsCommonName reports whether a text looks like a name and has a frequent surname. Many ordinary words begin with
// a rare one: 初中.
func IsCommonName(text string) bool {
	first, _ := utf8.DecodeRuneInString(foldedBareName(text))
	return LooksLikeName(text) && strings.ContainsRune(surnames[:frequentSurnames*len("王")], first)
}

// MayBeName reports whether a text can be accepted as a name without asking the user: a Han name, a name in another
// script or of several parts, or an organisation's name. If the result is false, the text may still be a name.
func MayBeName(text string) bool {
	if LooksLikeName(text) {
		return true
	}

	name := foldedBareName(text)
	first, _ := utf8.DecodeRuneInString(name)
	last, _ := utf8.DecodeLastRuneInString(name)
	if IsDescription(text) {
		return false
	}

	hasOtherScript := !isHan(first) || !isHan(last)
	isAbbreviated := strings.ContainsRune(heavenlyStems, last) || len(name) == len("王")
	if hasOtherScript || isAbbreviated {
		return true
	}

	isSpelledOtherwise := name != BareName(text) || strings.ContainsFunc(text, isNameSeparator)
	return isSpelledOtherwise || organisationEnding.MatchString(text) || bodyEnding.MatchString(name)
}

// heavenlyStems end the names of a list that has been made anonymous: 居民甲.
const heavenlyStems = "甲乙丙丁戊己庚辛壬癸"

// isNameSeparator reports whether a rune stands between the parts of a name: 阿里·木江.
func isNameSeparator(r rune) bool {
	return unicode.IsSpace(r) || strings.ContainsRune("·•‧・･∙⋅.．", r)
}

// bodyEnding is how the names of other bodies end.
var bodyEnding = pattern.MustCompile(`(置业|地产|实业|商贸|办事处|居委会|业委会|协会|事务所|研究所|派出所|幼儿园|政府|支行|分行|大学|学院|中学|小学|部队|商行|经营部)$`)

// LooksLikeEstate reports whether a text ends as the name of an estate or of a part of one does: 示例花园, 二期.
func LooksLikeEstate(text string) bool { return estateEnding.MatchString(text) }
