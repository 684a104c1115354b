format: 1
name: 月度情况报送
summary: 每个社区每月向街道报送情况，由街道审阅。
prefix: YD
starts: [department.clerk]
title: "{topic}"
concerned: places
above: {role: street.head, at: streets}
form:
  - {name: topic, title: 报送内容, type: text}
  - {name: places, title: 报送的社区, type: units, level: community, most: 200}
order:
  - name: each_community
    each:
      of: places
      do:
        - name: each_month
          every:
            period: {n: 1, unit: month}
            times: 60
            basis: {text: 本区设定, tag: D}
            do:
              - name: report
                ask:
                  title: 社区报送
                  does: 报送上月情况
                  who: {role: community.director, at: unit}
                  within: [{n: 3, unit: workday}]
                  basis: {text: 本区设定, tag: D}
                  answers:
                    - {answer: submit, label: 报送}
              - name: review
                ask:
                  title: 街道审阅
                  does: 审阅社区报送的情况
                  who: {role: street.office, at: streets}
                  within: [{n: 3, unit: workday}]
                  basis: {text: 本区设定, tag: D}
                  answers:
                    - {answer: agree, label: 已审阅}
  - end: {state: completed, text: 各期都已报送}
