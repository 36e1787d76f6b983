# Each kind of type in each position. A property or parameter is named after its kind, and an operation after the position.
# The operations `alone…` have one kind each, since a problem with all kinds at once gets no `because`.
openapi: 3.1.0
info: {title: Everything, version: 1.0.0}
paths:
  ? /path/{stamp}/{day}/{uid}/{money}/{amount}/{big}/{blob}/{named}/{code}/{sku}/{count}/{ratio}/{color}/{fixed}/{hidden}/{either}
  : get:
      operationId: inPath
      tags: [plain]
      parameters:
      - {name: stamp, in: path, required: true, schema: &stamp {type: string, format: date-time}}
      - {name: day, in: path, required: true, schema: &day {type: string, format: date}}
      - {name: uid, in: path, required: true, schema: &uid {type: string, format: uuid}}
      - {name: money, in: path, required: true, schema: &money {type: string, format: decimal}}
      - {name: amount, in: path, required: true, schema: &amount {type: number, format: decimal, minimum: 0}}
      - {name: big, in: path, required: true, schema: &big {type: string, format: int64}}
      - {name: blob, in: path, required: true, schema: &blob {type: string, format: byte}}
      - {name: named, in: path, required: true, schema: &named {$ref: '#/components/schemas/Moment'}}
      - {name: code, in: path, required: true, schema: &code {$ref: '#/components/schemas/Code'}}
      - {name: sku, in: path, required: true, schema: &sku {$ref: '#/components/schemas/Sku'}}
      - {name: count, in: path, required: true, schema: &count {type: integer, minimum: 1, maximum: 9}}
      - {name: ratio, in: path, required: true, schema: &ratio {type: number, format: float}}
      - {name: color, in: path, required: true, schema: &color {$ref: '#/components/schemas/Color'}}
      - {name: fixed, in: path, required: true, schema: &fixed {const: one}}
      - {name: hidden, in: path, required: true, schema: &hidden {type: string, format: password, x-counterpart: {secret: true}}}
      - {name: either, in: path, required: true, schema: &either {oneOf: [*stamp, {type: integer}]}}
      responses:
        '204': {description: Done.}
  /inQuery:
    get:
      operationId: inQuery
      tags: [plain]
      parameters:
      - {name: stamp, in: query, required: true, schema: *stamp}
      - {name: day, in: query, required: true, schema: *day}
      - {name: uid, in: query, required: true, schema: *uid}
      - {name: money, in: query, required: true, schema: *money}
      - {name: amount, in: query, required: true, schema: *amount}
      - {name: big, in: query, required: true, schema: *big}
      - {name: blob, in: query, required: true, schema: *blob}
      - {name: named, in: query, required: true, schema: *named}
      - {name: code, in: query, required: true, schema: *code}
      - {name: sku, in: query, required: true, schema: *sku}
      - {name: count, in: query, required: true, schema: *count}
      - {name: ratio, in: query, required: true, schema: *ratio}
      - {name: color, in: query, required: true, schema: *color}
      - {name: fixed, in: query, required: true, schema: *fixed}
      - {name: hidden, in: query, required: true, schema: *hidden}
      - {name: nullStamp, in: query, required: true, schema: &nullStamp {type: [string, 'null'], format: date-time}}
      - {name: presetStamp, in: query, required: true, schema: &presetStamp {type: string, format: date-time, default: '2030-01-01T00:00:00Z'}}
      - {name: presetMoney, in: query, required: true, schema: &presetMoney {type: number, format: decimal, default: 1.5}}
      - {name: presetColor, in: query, required: true, schema: &presetColor {$ref: '#/components/schemas/Color', default: red}}
      - {name: either, in: query, required: true, schema: *either}
      - {name: stamps, in: query, required: true, schema: &stamps {type: array, items: *stamp}}
      - {name: uids, in: query, required: true, schema: &uids {type: array, items: {type: string, format: uuid}, uniqueItems: true, minItems: 1}}
      - {name: colors, in: query, required: true, schema: &colors {type: array, items: {$ref: '#/components/schemas/Color'}}}
      responses:
        '204': {description: Done.}
  /inQueryOptional:
    get:
      operationId: inQueryOptional
      tags: [plain]
      parameters:
      - {name: stamp, in: query, schema: *stamp}
      - {name: day, in: query, schema: *day}
      - {name: uid, in: query, schema: *uid}
      - {name: money, in: query, schema: *money}
      - {name: amount, in: query, schema: *amount}
      - {name: big, in: query, schema: *big}
      - {name: blob, in: query, schema: *blob}
      - {name: named, in: query, schema: *named}
      - {name: code, in: query, schema: *code}
      - {name: sku, in: query, schema: *sku}
      - {name: count, in: query, schema: *count}
      - {name: ratio, in: query, schema: *ratio}
      - {name: color, in: query, schema: *color}
      - {name: fixed, in: query, schema: *fixed}
      - {name: hidden, in: query, schema: *hidden}
      - {name: nullStamp, in: query, schema: *nullStamp}
      - {name: presetStamp, in: query, schema: *presetStamp}
      - {name: presetMoney, in: query, schema: *presetMoney}
      - {name: presetColor, in: query, schema: *presetColor}
      - {name: either, in: query, schema: *either}
      - {name: stamps, in: query, schema: *stamps}
      - {name: uids, in: query, schema: *uids}
      - {name: colors, in: query, schema: *colors}
      responses:
        '204': {description: Done.}
  /inHeader:
    get:
      operationId: inHeader
      tags: [plain]
      parameters:
      - {name: stamp, in: header, required: true, schema: *stamp}
      - {name: day, in: header, required: true, schema: *day}
      - {name: uid, in: header, required: true, schema: *uid}
      - {name: money, in: header, required: true, schema: *money}
      - {name: amount, in: header, required: true, schema: *amount}
      - {name: big, in: header, required: true, schema: *big}
      - {name: blob, in: header, required: true, schema: *blob}
      - {name: named, in: header, required: true, schema: *named}
      - {name: code, in: header, required: true, schema: *code}
      - {name: sku, in: header, required: true, schema: *sku}
      - {name: count, in: header, required: true, schema: *count}
      - {name: ratio, in: header, required: true, schema: *ratio}
      - {name: color, in: header, required: true, schema: *color}
      - {name: fixed, in: header, required: true, schema: *fixed}
      - {name: hidden, in: header, required: true, schema: *hidden}
      - {name: nullStamp, in: header, required: true, schema: *nullStamp}
      - {name: presetStamp, in: header, required: true, schema: *presetStamp}
      - {name: presetMoney, in: header, required: true, schema: *presetMoney}
      - {name: presetColor, in: header, required: true, schema: *presetColor}
      - {name: either, in: header, required: true, schema: *either}
      - {name: stamps, in: header, required: true, schema: *stamps}
      - {name: uids, in: header, required: true, schema: *uids}
      - {name: colors, in: header, required: true, schema: *colors}
      responses:
        '204': {description: Done.}
  /inCookie:
    get:
      operationId: inCookie
      tags: [plain]
      parameters:
      - {name: stamp, in: cookie, schema: *stamp}
      - {name: day, in: cookie, schema: *day}
      - {name: uid, in: cookie, schema: *uid}
      - {name: money, in: cookie, schema: *money}
      - {name: amount, in: cookie, schema: *amount}
      - {name: big, in: cookie, schema: *big}
      - {name: blob, in: cookie, schema: *blob}
      - {name: named, in: cookie, schema: *named}
      - {name: code, in: cookie, schema: *code}
      - {name: sku, in: cookie, schema: *sku}
      - {name: count, in: cookie, schema: *count}
      - {name: ratio, in: cookie, schema: *ratio}
      - {name: color, in: cookie, schema: *color}
      - {name: fixed, in: cookie, schema: *fixed}
      - {name: hidden, in: cookie, schema: *hidden}
      - {name: nullStamp, in: cookie, schema: *nullStamp}
      - {name: presetStamp, in: cookie, schema: *presetStamp}
      - {name: presetMoney, in: cookie, schema: *presetMoney}
      - {name: presetColor, in: cookie, schema: *presetColor}
      - {name: either, in: cookie, schema: *either}
      responses:
        '204': {description: Done.}
  /inObjects:
    get:
      operationId: inObjects
      tags: [json]
      parameters:
      - {name: deep, in: query, style: deepObject, explode: true, schema: {type: object, properties: {stamp: *stamp, day: *day, uid: *uid,
            money: *money, amount: *amount, big: *big, blob: *blob, named: *named, code: *code, sku: *sku, count: *count, ratio: *ratio,
            color: *color, fixed: *fixed, hidden: *hidden, nullStamp: *nullStamp, presetStamp: *presetStamp, presetMoney: *presetMoney, presetColor: *presetColor, either: *either,
            stamps: *stamps, uids: *uids, colors: *colors, prices: &prices {type: object, additionalProperties: {type: string, format: decimal}},
            point: &point {$ref: '#/components/schemas/Point'}}}}
      - {name: json, in: query, content: {application/json: {schema: {$ref: '#/components/schemas/Required'}}}}
      - {name: when, in: header, content: {application/json: {schema: *stamp}}}
      responses:
        '204': {description: Done.}
  /inJson:
    post:
      operationId: inJson
      tags: [json]
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/Required'}}}
      responses:
        '200': {description: Done., content: {application/json: {schema: {$ref: '#/components/schemas/Optional'}}}}
  /bareStamp:
    put:
      operationId: bareStamp
      tags: [bare]
      requestBody:
        required: true
        content: {application/json: {schema: *stamp}}
      responses:
        '200': {description: Done., content: {application/json: {schema: *stamp}}}
        '409': {description: Done., content: {application/json: {schema: *stamp}}}
  /bareNamed:
    put:
      operationId: bareNamed
      tags: [bare]
      requestBody:
        required: true
        content: {application/json: {schema: *named}}
      responses:
        '200': {description: Done., content: {application/json: {schema: *named}}}
        '409': {description: Done., content: {application/json: {schema: *named}}}
  /bareSku:
    put:
      operationId: bareSku
      tags: [bare]
      requestBody:
        required: true
        content: {application/json: {schema: *sku}}
      responses:
        '200': {description: Done., content: {application/json: {schema: *sku}}}
        '409': {description: Done., content: {application/json: {schema: *sku}}}
  /bareStamps:
    put:
      operationId: bareStamps
      tags: [bare]
      requestBody:
        required: true
        content: {application/json: {schema: *stamps}}
      responses:
        '200': {description: Done., content: {application/json: {schema: *stamps}}}
        '409': {description: Done., content: {application/json: {schema: *stamps}}}
  /barePrices:
    put:
      operationId: barePrices
      tags: [bare]
      requestBody:
        required: true
        content: {application/json: {schema: *prices}}
      responses:
        '200': {description: Done., content: {application/json: {schema: *prices}}}
        '409': {description: Done., content: {application/json: {schema: *prices}}}
  /barePoint:
    put:
      operationId: barePoint
      tags: [bare]
      requestBody:
        required: true
        content: {application/json: {schema: *point}}
      responses:
        '200': {description: Done., content: {application/json: {schema: *point}}}
        '409': {description: Done., content: {application/json: {schema: *point}}}
  /bareShape:
    put:
      operationId: bareShape
      tags: [bare]
      requestBody:
        required: true
        content: {application/json: {schema: &shape {$ref: '#/components/schemas/Shape'}}}
      responses:
        '200': {description: Done., content: {application/json: {schema: *shape}}}
        '409': {description: Done., content: {application/json: {schema: *shape}}}
  /bareAccount:
    put:
      operationId: bareAccount
      tags: [bare]
      requestBody:
        required: true
        content: {application/json: {schema: &account {$ref: '#/components/schemas/Account'}}}
      responses:
        '200': {description: Done., content: {application/json: {schema: *account}}}
        '409': {description: Done., content: {application/json: {schema: *account}}}
  /bareNullStamp:
    put:
      operationId: bareNullStamp
      tags: [bare]
      requestBody:
        required: true
        content: {application/json: {schema: *nullStamp}}
      responses:
        '200': {description: Done., content: {application/json: {schema: *nullStamp}}}
        '409': {description: Done., content: {application/json: {schema: *nullStamp}}}
  /inText:
    put:
      operationId: inText
      tags: [bare]
      requestBody:
        required: true
        content: {text/plain: {schema: *stamp}}
      responses:
        '200': {description: Done., content: {text/plain: {schema: *stamp}}}
  /inForm:
    post:
      operationId: inForm
      tags: [forms]
      requestBody:
        required: true
        content: {application/x-www-form-urlencoded: {schema: {$ref: '#/components/schemas/Optional'}}}
      responses:
        '204': {description: Done.}
  /inParts:
    post:
      operationId: inParts
      tags: [forms]
      requestBody:
        required: true
        content: {multipart/form-data: {schema: {type: object, properties: {file: {type: string, format: binary}, stamp: *stamp, day: *day,
                uid: *uid, money: *money, amount: *amount, big: *big, blob: *blob, named: *named, code: *code, sku: *sku, count: *count,
                ratio: *ratio, color: *color, fixed: *fixed, hidden: *hidden, nullStamp: *nullStamp, presetStamp: *presetStamp, presetMoney: *presetMoney, presetColor: *presetColor,
                either: *either, stamps: *stamps, uids: *uids, colors: *colors, prices: *prices, point: *point, shape: *shape, loose: &loose {$ref: '#/components/schemas/Loose'},
                account: *account, node: &node {$ref: '#/components/schemas/Node'}, anything: &anything {}}, required: [file, stamp, day, uid, money,
                amount, big, blob, named, code, sku, count, ratio, color, fixed, hidden, nullStamp, presetStamp, presetMoney, presetColor, either,
                stamps, uids, colors, prices, point, shape, loose, account, node, anything]}}}
      responses:
        '204': {description: Done.}
  /inXml:
    post:
      operationId: inXml
      tags: [forms]
      requestBody:
        required: true
        content: {application/xml: {schema: {$ref: '#/components/schemas/Flat'}}}
      responses:
        '200': {description: Done., content: {application/xml: {schema: {$ref: '#/components/schemas/Flat'}}}}
  /inResponseHeader:
    get:
      operationId: inResponseHeader
      tags: [plain]
      responses:
        '200': {description: Done., content: {application/json: {schema: {$ref: '#/components/schemas/Color'}}}, headers: {X-stamp: {required: true,
              schema: *stamp}, X-day: {required: true, schema: *day}, X-uid: {required: true, schema: *uid}, X-money: {required: true, schema: *money},
            X-amount: {required: true, schema: *amount}, X-big: {required: true, schema: *big}, X-blob: {required: true, schema: *blob}, X-named: {
              required: true, schema: *named}, X-code: {required: true, schema: *code}, X-sku: {required: true, schema: *sku}, X-count: {required: true,
              schema: *count}, X-ratio: {required: true, schema: *ratio}, X-color: {required: true, schema: *color}, X-fixed: {required: true,
              schema: *fixed}, X-hidden: {required: true, schema: *hidden}, X-nullStamp: {required: true, schema: *nullStamp}, X-presetStamp: {required: true,
              schema: *presetStamp}, X-presetMoney: {required: true, schema: *presetMoney}, X-presetColor: {required: true, schema: *presetColor}, X-either: {required: true,
              schema: *either}, X-stamps: {required: true, schema: *stamps}, X-uids: {required: true, schema: *uids}, X-colors: {required: true,
              schema: *colors}}}
        '202': {description: Done., headers: {X-stamp: {required: false, schema: *stamp}, X-day: {required: false, schema: *day}, X-uid: {required: false,
              schema: *uid}, X-money: {required: false, schema: *money}, X-amount: {required: false, schema: *amount}, X-big: {required: false,
              schema: *big}, X-blob: {required: false, schema: *blob}, X-named: {required: false, schema: *named}, X-code: {required: false,
              schema: *code}, X-sku: {required: false, schema: *sku}, X-count: {required: false, schema: *count}, X-ratio: {required: false,
              schema: *ratio}, X-color: {required: false, schema: *color}, X-fixed: {required: false, schema: *fixed}, X-hidden: {required: false,
              schema: *hidden}, X-nullStamp: {required: false, schema: *nullStamp}, X-presetStamp: {required: false, schema: *presetStamp}, X-presetMoney: {
              required: false, schema: *presetMoney}, X-presetColor: {required: false, schema: *presetColor}, X-either: {required: false, schema: *either},
            X-stamps: {required: false, schema: *stamps}, X-uids: {required: false, schema: *uids}, X-colors: {required: false, schema: *colors}}}
  /inEvents:
    get:
      operationId: inEvents
      tags: [streams]
      responses:
        '200': {description: Done., content: {text/event-stream: {itemSchema: {type: object, properties: {data: {type: string, contentMediaType: application/json,
                    contentSchema: {$ref: '#/components/schemas/Required'}}}}}}}
  /inLines:
    post:
      operationId: inLines
      tags: [streams]
      requestBody:
        required: true
        content: {application/x-ndjson: {itemSchema: {$ref: '#/components/schemas/Required'}}}
      responses:
        '200': {description: Done., content: {application/x-ndjson: {itemSchema: {$ref: '#/components/schemas/Optional'}}}}
  /pageByStamp:
    get:
      operationId: pageByStamp
      tags: [pages]
      parameters:
      - {name: cursor, in: query, schema: *stamp}
      responses:
        '200': {description: Done., content: {application/json: {schema: {type: object, properties: {items: {type: array, items: *point}, next: *stamp},
                required: [items]}}}}
  /pageAfterStamp:
    get:
      operationId: pageAfterStamp
      tags: [pages]
      parameters:
      - {name: after, in: query, schema: *stamp}
      responses:
        '200': {description: Done., content: {application/json: {schema: {type: array, items: {type: object, properties: {id: *stamp}, required: [
                    id]}}}}}
  /pageByUid:
    get:
      operationId: pageByUid
      tags: [pages]
      parameters:
      - {name: cursor, in: query, schema: *uid}
      responses:
        '200': {description: Done., content: {application/json: {schema: {type: object, properties: {items: {type: array, items: *stamp}, next: *uid},
                required: [items]}}}}
  /pageAfterUid:
    get:
      operationId: pageAfterUid
      tags: [pages]
      parameters:
      - {name: after, in: query, schema: *uid}
      responses:
        '200': {description: Done., content: {application/json: {schema: {type: array, items: {type: object, properties: {id: *uid}, required: [
                    id]}}}}}
  /pageByBig:
    get:
      operationId: pageByBig
      tags: [pages]
      parameters:
      - {name: cursor, in: query, schema: *big}
      responses:
        '200': {description: Done., content: {application/json: {schema: {type: object, properties: {items: {type: array, items: *account}, next: *big},
                required: [items]}}}}
  /pageAfterBig:
    get:
      operationId: pageAfterBig
      tags: [pages]
      parameters:
      - {name: after, in: query, schema: *big}
      responses:
        '200': {description: Done., content: {application/json: {schema: {type: array, items: {type: object, properties: {id: *big}, required: [
                    id]}}}}}
  /pageBySku:
    get:
      operationId: pageBySku
      tags: [pages]
      parameters:
      - {name: cursor, in: query, schema: *sku}
      responses:
        '200': {description: Done., content: {application/json: {schema: {type: object, properties: {items: {type: array, items: *shape}, next: *sku},
                required: [items]}}}}
  /pageAfterSku:
    get:
      operationId: pageAfterSku
      tags: [pages]
      parameters:
      - {name: after, in: query, schema: *sku}
      responses:
        '200': {description: Done., content: {application/json: {schema: {type: array, items: {type: object, properties: {id: *sku}, required: [
                    id]}}}}}
  /pageByNumber:
    get:
      operationId: pageByNumber
      tags: [pages]
      parameters:
      - {name: page, in: query, schema: {type: integer, format: int64, default: 1}}
      responses:
        '200': {description: Done., content: {application/json: {schema: {type: object, properties: {total: {type: integer, format: int64}, items: {
                    type: array, items: {$ref: '#/components/schemas/Optional'}}}, required: [total, items]}}}}
  /inProblem:
    get:
      operationId: inProblem
      tags: [problems]
      responses:
        '204': {description: Done.}
        '409': {description: Done., content: {application/problem+json: {schema: {type: object, properties: {code: {type: string, const: all_required},
                  detail: &text {type: string}, stamp: *stamp, day: *day, uid: *uid, money: *money, amount: *amount, big: *big, blob: *blob,
                  named: *named, ownCode: *code, sku: *sku, count: *count, ratio: *ratio, color: *color, fixed: *fixed, hidden: *hidden, nullStamp: *nullStamp,
                  presetStamp: *presetStamp, presetMoney: *presetMoney, presetColor: *presetColor, either: *either, stamps: *stamps, uids: *uids, colors: *colors,
                  prices: *prices, point: *point, shape: *shape, loose: *loose, account: *account, node: *node, anything: *anything}, required: [code,
                  detail, stamp, day, uid, money, amount, big, blob, named, ownCode, sku, count, ratio, color, fixed, hidden, nullStamp, presetStamp,
                  presetMoney, presetColor, either, stamps, uids, colors, prices, point, shape, loose, account, node, anything]}}}}
  /inProblemOptional:
    get:
      operationId: inProblemOptional
      tags: [problems]
      responses:
        '204': {description: Done.}
        '409': {description: Done., content: {application/problem+json: {schema: {type: object, properties: {code: {type: string, const: all_optional},
                  detail: *text, stamp: *stamp, day: *day, uid: *uid, money: *money, amount: *amount, big: *big, blob: *blob, named: *named,
                  ownCode: *code, sku: *sku, count: *count, ratio: *ratio, color: *color, fixed: *fixed, hidden: *hidden, nullStamp: *nullStamp,
                  presetStamp: *presetStamp, presetMoney: *presetMoney, presetColor: *presetColor, either: *either, stamps: *stamps, uids: *uids, colors: *colors,
                  prices: *prices, point: *point, shape: *shape, loose: *loose, account: *account, node: *node, anything: *anything}, required: [code,
                  detail]}}}}
  /inProblemHeader:
    get:
      operationId: inProblemHeader
      tags: [problems]
      responses:
        '204': {description: Done.}
        '409': {description: Done., content: {application/problem+json: {schema: {type: object, properties: {code: {type: string, const: with_headers},
                  detail: *text}, required: [code, detail]}}}, headers: {X-stamp: {required: true, schema: *stamp}, X-day: {required: true, schema: *day},
            X-uid: {required: true, schema: *uid}, X-money: {required: true, schema: *money}, X-amount: {required: true, schema: *amount}, X-big: {
              required: true, schema: *big}, X-blob: {required: true, schema: *blob}, X-named: {required: true, schema: *named}, X-code: {
              required: true, schema: *code}, X-sku: {required: true, schema: *sku}, X-count: {required: true, schema: *count}, X-ratio: {
              required: true, schema: *ratio}, X-color: {required: true, schema: *color}, X-fixed: {required: true, schema: *fixed}, X-hidden: {
              required: true, schema: *hidden}, X-nullStamp: {required: true, schema: *nullStamp}, X-presetStamp: {required: true, schema: *presetStamp},
            X-presetMoney: {required: true, schema: *presetMoney}, X-presetColor: {required: true, schema: *presetColor}, X-either: {required: true, schema: *either},
            X-stamps: {required: true, schema: *stamps}, X-uids: {required: true, schema: *uids}, X-colors: {required: true, schema: *colors}}}
        '429': {description: Done., headers: {X-stamp: {required: false, schema: *stamp}, X-day: {required: false, schema: *day}, X-uid: {required: false,
              schema: *uid}, X-money: {required: false, schema: *money}, X-amount: {required: false, schema: *amount}, X-big: {required: false,
              schema: *big}, X-blob: {required: false, schema: *blob}, X-named: {required: false, schema: *named}, X-code: {required: false,
              schema: *code}, X-sku: {required: false, schema: *sku}, X-count: {required: false, schema: *count}, X-ratio: {required: false,
              schema: *ratio}, X-color: {required: false, schema: *color}, X-fixed: {required: false, schema: *fixed}, X-hidden: {required: false,
              schema: *hidden}, X-nullStamp: {required: false, schema: *nullStamp}, X-presetStamp: {required: false, schema: *presetStamp}, X-presetMoney: {
              required: false, schema: *presetMoney}, X-presetColor: {required: false, schema: *presetColor}, X-either: {required: false, schema: *either}}}
  /inProblemCodeless:
    get:
      operationId: inProblemCodeless
      tags: [problems]
      responses:
        '204': {description: Done.}
        '409': {description: Done., content: {application/problem+json: {schema: {type: object, properties: {detail: *text, stamp: *stamp, day: *day,
                  uid: *uid, money: *money, amount: *amount, big: *big, blob: *blob, named: *named, ownCode: *code, sku: *sku, count: *count,
                  ratio: *ratio, color: *color, fixed: *fixed, hidden: *hidden, nullStamp: *nullStamp, presetStamp: *presetStamp, presetMoney: *presetMoney, presetColor: *presetColor,
                  either: *either, stamps: *stamps, uids: *uids, colors: *colors, prices: *prices, point: *point, shape: *shape, loose: *loose, account: *account,
                  node: *node, anything: *anything}, required: [detail, stamp, day, uid, money, amount, big, blob, named, ownCode, sku, count, ratio,
                  color, fixed, hidden, nullStamp, presetStamp, presetMoney, presetColor, either, stamps, uids, colors, prices, point, shape,
                  loose, account, node, anything]}}}}
        default: {description: Done., content: {application/json: {schema: {$ref: '#/components/schemas/Optional'}}}}
  /inRefusal:
    post:
      operationId: inRefusal
      tags: [problems]
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/Point'}}}
      responses:
        '204': {description: Done.}
        '400': {description: Done., content: {application/problem+json: {schema: {type: object, properties: {code: {type: string, const: refused},
                  detail: *text, stamp: *stamp, uid: *uid, nullStamp: *nullStamp, stamps: *stamps, presetStamp: *presetStamp}, required: [code, detail,
                  stamp, uid, nullStamp, stamps, presetStamp]}}}}
  /inRefusalCodeless:
    post:
      operationId: inRefusalCodeless
      tags: [problems]
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/Point'}}}
      responses:
        '204': {description: Done.}
        '400': {description: Done., content: {application/json: {schema: {type: object, properties: {message: *text, stamp: *stamp, uid: *uid},
                required: [message, stamp, uid]}}}}
  /inStandardProblem:
    post:
      operationId: inStandardProblem
      tags: [problems]
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/Point'}}}
      responses:
        '204': {description: Done.}
        '400': {description: Done., content: {application/problem+json: {schema: {type: object, properties: {type: &kind {type: string, format: uri,
                    default: 'about:blank'}, title: *text, status: &status {type: integer, format: int64}, detail: *text, instance: &instance {
                    type: string, format: uri}}, required: [type, title, status, detail, instance]}}}}
        '409': {description: Done., content: {application/problem+json: {schema: {type: object, properties: {code: {type: string, const: standard},
                  type: *kind, title: *text, status: *status, detail: *text, instance: *instance}, required: [code, type, title, status, detail,
                  instance]}}}}
  /aloneStamp:
    post:
      operationId: aloneStamp
      tags: [alone]
      parameters:
      - {name: stamp, in: query, required: true, schema: *stamp}
      requestBody:
        required: true
        content: {application/json: {schema: {type: object, properties: {stamp: *stamp}, required: [stamp]}}}
      responses:
        '204': {description: Done., headers: {X-stamp: {required: true, schema: *stamp}}}
        '409': {description: Done., content: {application/problem+json: {schema: {type: object, properties: {code: {type: string, const: has_stamp},
                  detail: *text, stamp: *stamp}, required: [code, detail, stamp]}}}}
        '410': {description: Done., content: {application/problem+json: {schema: {type: object, properties: {detail: *text, stamp: *stamp}, required: [
                  detail, stamp]}}}}
        '423': {description: Done., content: {application/problem+json: {schema: {type: object, properties: {code: {type: string, const: sends_stamp},
                  detail: *text}, required: [code, detail]}}}, headers: {X-stamp: {required: true, schema: *stamp}}}
  /aloneAmount:
    post:
      operationId: aloneAmount
      tags: [alone]
      parameters:
      - {name: amount, in: query, required: true, schema: *amount}
      requestBody:
        required: true
        content: {application/json: {schema: {type: object, properties: {amount: *amount}, required: [amount]}}}
      responses:
        '204': {description: Done., headers: {X-amount: {required: true, schema: *amount}}}
        '409': {description: Done., content: {application/problem+json: {schema: {type: object, properties: {code: {type: string, const: has_amount},
                  detail: *text, amount: *amount}, required: [code, detail, amount]}}}}
        '410': {description: Done., content: {application/problem+json: {schema: {type: object, properties: {detail: *text, amount: *amount},
                required: [detail, amount]}}}}
        '423': {description: Done., content: {application/problem+json: {schema: {type: object, properties: {code: {type: string, const: sends_amount},
                  detail: *text}, required: [code, detail]}}}, headers: {X-amount: {required: true, schema: *amount}}}
  /aloneNamed:
    post:
      operationId: aloneNamed
      tags: [alone]
      parameters:
      - {name: named, in: query, required: true, schema: *named}
      requestBody:
        required: true
        content: {application/json: {schema: {type: object, properties: {named: *named}, required: [named]}}}
      responses:
        '204': {description: Done., headers: {X-named: {required: true, schema: *named}}}
        '409': {description: Done., content: {application/problem+json: {schema: {type: object, properties: {code: {type: string, const: has_named},
                  detail: *text, named: *named}, required: [code, detail, named]}}}}
        '410': {description: Done., content: {application/problem+json: {schema: {type: object, properties: {detail: *text, named: *named}, required: [
                  detail, named]}}}}
        '423': {description: Done., content: {application/problem+json: {schema: {type: object, properties: {code: {type: string, const: sends_named},
                  detail: *text}, required: [code, detail]}}}, headers: {X-named: {required: true, schema: *named}}}
  /aloneSku:
    post:
      operationId: aloneSku
      tags: [alone]
      parameters:
      - {name: sku, in: query, required: true, schema: *sku}
      requestBody:
        required: true
        content: {application/json: {schema: {type: object, properties: {sku: *sku}, required: [sku]}}}
      responses:
        '204': {description: Done., headers: {X-sku: {required: true, schema: *sku}}}
        '409': {description: Done., content: {application/problem+json: {schema: {type: object, properties: {code: {type: string, const: has_sku},
                  detail: *text, sku: *sku}, required: [code, detail, sku]}}}}
        '410': {description: Done., content: {application/problem+json: {schema: {type: object, properties: {detail: *text, sku: *sku}, required: [
                  detail, sku]}}}}
        '423': {description: Done., content: {application/problem+json: {schema: {type: object, properties: {code: {type: string, const: sends_sku},
                  detail: *text}, required: [code, detail]}}}, headers: {X-sku: {required: true, schema: *sku}}}
  /aloneColor:
    post:
      operationId: aloneColor
      tags: [alone]
      parameters:
      - {name: color, in: query, required: true, schema: *color}
      requestBody:
        required: true
        content: {application/json: {schema: {type: object, properties: {color: *color}, required: [color]}}}
      responses:
        '204': {description: Done., headers: {X-color: {required: true, schema: *color}}}
        '409': {description: Done., content: {application/problem+json: {schema: {type: object, properties: {code: {type: string, const: has_color},
                  detail: *text, color: *color}, required: [code, detail, color]}}}}
        '410': {description: Done., content: {application/problem+json: {schema: {type: object, properties: {detail: *text, color: *color}, required: [
                  detail, color]}}}}
        '423': {description: Done., content: {application/problem+json: {schema: {type: object, properties: {code: {type: string, const: sends_color},
                  detail: *text}, required: [code, detail]}}}, headers: {X-color: {required: true, schema: *color}}}
  /aloneNullStamp:
    post:
      operationId: aloneNullStamp
      tags: [alone]
      parameters:
      - {name: nullStamp, in: query, required: true, schema: *nullStamp}
      requestBody:
        required: true
        content: {application/json: {schema: {type: object, properties: {nullStamp: *nullStamp}, required: [nullStamp]}}}
      responses:
        '204': {description: Done., headers: {X-nullStamp: {required: true, schema: *nullStamp}}}
        '409': {description: Done., content: {application/problem+json: {schema: {type: object, properties: {code: {type: string, const: has_nullStamp},
                  detail: *text, nullStamp: *nullStamp}, required: [code, detail, nullStamp]}}}}
        '410': {description: Done., content: {application/problem+json: {schema: {type: object, properties: {detail: *text, nullStamp: *nullStamp},
                required: [detail, nullStamp]}}}}
        '423': {description: Done., content: {application/problem+json: {schema: {type: object, properties: {code: {type: string, const: sends_nullStamp},
                  detail: *text}, required: [code, detail]}}}, headers: {X-nullStamp: {required: true, schema: *nullStamp}}}
  /alonePresetStamp:
    post:
      operationId: alonePresetStamp
      tags: [alone]
      parameters:
      - {name: presetStamp, in: query, required: true, schema: *presetStamp}
      requestBody:
        required: true
        content: {application/json: {schema: {type: object, properties: {presetStamp: *presetStamp}, required: [presetStamp]}}}
      responses:
        '204': {description: Done., headers: {X-presetStamp: {required: true, schema: *presetStamp}}}
        '409': {description: Done., content: {application/problem+json: {schema: {type: object, properties: {code: {type: string, const: has_presetStamp},
                  detail: *text, presetStamp: *presetStamp}, required: [code, detail, presetStamp]}}}}
        '410': {description: Done., content: {application/problem+json: {schema: {type: object, properties: {detail: *text, presetStamp: *presetStamp},
                required: [detail, presetStamp]}}}}
        '423': {description: Done., content: {application/problem+json: {schema: {type: object, properties: {code: {type: string, const: sends_presetStamp},
                  detail: *text}, required: [code, detail]}}}, headers: {X-presetStamp: {required: true, schema: *presetStamp}}}
  /aloneEither:
    post:
      operationId: aloneEither
      tags: [alone]
      parameters:
      - {name: either, in: query, required: true, schema: *either}
      requestBody:
        required: true
        content: {application/json: {schema: {type: object, properties: {either: *either}, required: [either]}}}
      responses:
        '204': {description: Done., headers: {X-either: {required: true, schema: *either}}}
        '409': {description: Done., content: {application/problem+json: {schema: {type: object, properties: {code: {type: string, const: has_either},
                  detail: *text, either: *either}, required: [code, detail, either]}}}}
        '410': {description: Done., content: {application/problem+json: {schema: {type: object, properties: {detail: *text, either: *either},
                required: [detail, either]}}}}
        '423': {description: Done., content: {application/problem+json: {schema: {type: object, properties: {code: {type: string, const: sends_either},
                  detail: *text}, required: [code, detail]}}}, headers: {X-either: {required: true, schema: *either}}}
  /aloneStamps:
    post:
      operationId: aloneStamps
      tags: [alone]
      parameters:
      - {name: stamps, in: query, required: true, schema: *stamps}
      requestBody:
        required: true
        content: {application/json: {schema: {type: object, properties: {stamps: *stamps}, required: [stamps]}}}
      responses:
        '204': {description: Done., headers: {X-stamps: {required: true, schema: *stamps}}}
        '409': {description: Done., content: {application/problem+json: {schema: {type: object, properties: {code: {type: string, const: has_stamps},
                  detail: *text, stamps: *stamps}, required: [code, detail, stamps]}}}}
        '410': {description: Done., content: {application/problem+json: {schema: {type: object, properties: {detail: *text, stamps: *stamps},
                required: [detail, stamps]}}}}
        '423': {description: Done., content: {application/problem+json: {schema: {type: object, properties: {code: {type: string, const: sends_stamps},
                  detail: *text}, required: [code, detail]}}}, headers: {X-stamps: {required: true, schema: *stamps}}}
  /alonePrices:
    post:
      operationId: alonePrices
      tags: [alone]
      parameters: []
      requestBody:
        required: true
        content: {application/json: {schema: {type: object, properties: {prices: *prices}, required: [prices]}}}
      responses:
        '204': {description: Done., headers: {}}
        '409': {description: Done., content: {application/problem+json: {schema: {type: object, properties: {code: {type: string, const: has_prices},
                  detail: *text, prices: *prices}, required: [code, detail, prices]}}}}
        '410': {description: Done., content: {application/problem+json: {schema: {type: object, properties: {detail: *text, prices: *prices},
                required: [detail, prices]}}}}
  /alonePoint:
    post:
      operationId: alonePoint
      tags: [alone]
      parameters: []
      requestBody:
        required: true
        content: {application/json: {schema: {type: object, properties: {point: *point}, required: [point]}}}
      responses:
        '204': {description: Done., headers: {}}
        '409': {description: Done., content: {application/problem+json: {schema: {type: object, properties: {code: {type: string, const: has_point},
                  detail: *text, point: *point}, required: [code, detail, point]}}}}
        '410': {description: Done., content: {application/problem+json: {schema: {type: object, properties: {detail: *text, point: *point}, required: [
                  detail, point]}}}}
  /aloneAccount:
    post:
      operationId: aloneAccount
      tags: [alone]
      parameters: []
      requestBody:
        required: true
        content: {application/json: {schema: {type: object, properties: {account: *account}, required: [account]}}}
      responses:
        '204': {description: Done., headers: {}}
        '409': {description: Done., content: {application/problem+json: {schema: {type: object, properties: {code: {type: string, const: has_account},
                  detail: *text, account: *account}, required: [code, detail, account]}}}}
        '410': {description: Done., content: {application/problem+json: {schema: {type: object, properties: {detail: *text, account: *account},
                required: [detail, account]}}}}
  /aloneNested:
    post:
      operationId: aloneNested
      tags: [alone]
      responses:
        '204': {description: Done.}
        '402': {description: Done., content: {application/problem+json: {schema: {type: object, required: [code, detail, value],
                properties: {code: {const: has_amounts}, detail: *text, value: &amounts {type: array, minItems: 1, items: *amount}}}}}}
        '403': {description: Done., content: {application/problem+json: {schema: {type: object, required: [code, detail, value],
                properties: {code: {const: has_null_amounts}, detail: *text, value: {type: array, minItems: 1, items: {type: [number, 'null'], format: decimal}}}}}}}
        '404': {description: Done., content: {application/problem+json: {schema: {type: object, required: [code, detail, value],
                properties: {code: {const: has_amounts_by_name}, detail: *text, value: {type: object, additionalProperties: *amounts}}}}}}
        '405': {description: Done., content: {application/problem+json: {schema: {type: object, required: [code, detail, value],
                properties: {code: {const: has_stamps_by_name}, detail: *text, value: {type: array, minItems: 1, items: {type: object, additionalProperties: *nullStamp}}}}}}}
        '406': {description: Done., content: {application/problem+json: {schema: {type: object, required: [code, detail, value],
                properties: {code: {const: has_no_skus}, detail: *text, value: {type: [array, 'null'], items: {type: array, items: *sku}}}}}}}
        '408': {description: Done., content: {application/problem+json: {schema: {type: object, required: [code, detail, value],
                properties: {code: {const: has_pair}, detail: *text, value: {type: array, prefixItems: [*amount, *stamp], items: false, minItems: 2}}}}}}
        '409': {description: Done., headers: {X-Value: {required: true, schema: *amounts}},
          content: {application/problem+json: {schema: {type: object, properties: {code: {const: sends_amounts}, detail: *text}, required: [code, detail]}}}}
        '410': {description: Done., headers: {X-Value: {required: true, schema: *prices}},
          content: {application/problem+json: {schema: {type: object, properties: {code: {const: sends_prices}, detail: *text}, required: [code, detail]}}}}
components:
  schemas:
    Moment: *stamp
    Code:
      type: string
      pattern: ^[a-z]+$
      maxLength: 8
    Sku:
      type: string
      minLength: 1
    Color:
      type: string
      enum: [red, IPv6]
    Point:
      type: object
      properties:
        x: {type: integer}
      required: [x]
    Circle:
      type: object
      properties:
        kind: {type: string, const: circle}
        at: *stamp
      required: [kind, at]
    Square:
      type: object
      properties:
        kind: {type: string, const: square}
        price: {type: string, format: decimal}
      required: [kind]
    Shape:
      oneOf:
      - {$ref: '#/components/schemas/Circle'}
      - {$ref: '#/components/schemas/Square'}
      discriminator:
        propertyName: kind
        mapping: {circle: '#/components/schemas/Circle', square: '#/components/schemas/Square'}
    Loose:
      anyOf:
      - {$ref: '#/components/schemas/Point'}
      - *stamp
      - {type: array, items: {type: string, format: uuid}}
    Account:
      type: object
      properties:
        created: {type: string, format: date-time, readOnly: true}
        pin: {type: string, format: decimal, writeOnly: true}
        userIDs: {type: string, format: uuid}
      required: [created, pin, userIDs]
    Node:
      type: object
      properties:
        at: *stamp
        parent: {$ref: '#/components/schemas/Node'}
        children: {type: array, items: {$ref: '#/components/schemas/Node'}}
      additionalProperties: *stamp
    Required:
      type: object
      properties:
        stamp: *stamp
        day: *day
        uid: *uid
        money: *money
        amount: *amount
        big: *big
        blob: *blob
        named: *named
        code: *code
        sku: *sku
        count: *count
        ratio: *ratio
        color: *color
        fixed: *fixed
        hidden: *hidden
        nullStamp: *nullStamp
        presetStamp: *presetStamp
        presetMoney: *presetMoney
        presetColor: *presetColor
        either: *either
        stamps: *stamps
        uids: *uids
        colors: *colors
        prices: *prices
        point: *point
        shape: *shape
        loose: *loose
        account: *account
        node: *node
        anything: *anything
      required: [stamp, day, uid, money, amount, big, blob, named, code, sku, count, ratio, color, fixed, hidden, nullStamp, presetStamp, presetMoney,
        presetColor, either, stamps, uids, colors, prices, point, shape, loose, account, node, anything]
    Optional:
      type: object
      properties:
        stamp: *stamp
        day: *day
        uid: *uid
        money: *money
        amount: *amount
        big: *big
        blob: *blob
        named: *named
        code: *code
        sku: *sku
        count: *count
        ratio: *ratio
        color: *color
        fixed: *fixed
        hidden: *hidden
        nullStamp: *nullStamp
        presetStamp: *presetStamp
        presetMoney: *presetMoney
        presetColor: *presetColor
        either: *either
        stamps: *stamps
        uids: *uids
        colors: *colors
        prices: *prices
        point: *point
        shape: *shape
        loose: *loose
        account: *account
        node: *node
        anything: *anything
    Flat:
      type: object
      properties:
        stamp: *stamp
        day: *day
        uid: *uid
        money: *money
        amount: *amount
        big: *big
        blob: *blob
        named: *named
        code: *code
        sku: *sku
        count: *count
        ratio: *ratio
        color: *color
        fixed: *fixed
        hidden: *hidden
        nullStamp: *nullStamp
        presetStamp: *presetStamp
        presetMoney: *presetMoney
        presetColor: *presetColor
        stamps: *stamps
        uids: *uids
        colors: *colors
webhooks:
  inWebhook:
    post:
      operationId: inWebhook
      parameters:
      - {name: stamp, in: header, required: true, schema: *stamp}
      - {name: sku, in: header, required: true, schema: *sku}
      - {name: color, in: header, required: true, schema: *color}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/Required'}}}
      responses:
        '200': {description: Done., content: {application/json: {schema: {$ref: '#/components/schemas/Optional'}}}}
        '409': {description: Done., content: {application/problem+json: {schema: {type: object, properties: {code: {type: string, const: seen},
                  detail: *text, stamp: *stamp}, required: [code, detail]}}}}
